/** What an error means: whether it may pass, and how the page shows it. */
import { type Problem, Refusal } from '../../../model';
import type { Environment } from '../../base/environment';
import { isExpected, isStorageFull, NotLoaded } from '../../base/errors';
import { MAX_MEMBERS } from '../../protocol/e2ee/audience';
import { ApiError, hasCode, Unreachable } from './api';

/** Whether the node knows that the user is out. After a restore it refuses those too of whom it has never heard. */
export const isRemoval = ({ members }: Pick<ApiError, 'members'>): boolean => members['reason'] !== undefined;

/** Whether the same request can succeed later, perhaps with a new signature. */
export const isRetryable = (e: ApiError): boolean =>
  hasCode(
    e,
    'stale_timestamp',
    'wrong_node',
    'rate_limited',
    'overloaded',
    'unavailable',
    'not_ready',
    'store_timeout',
    'internal',
  );

export const isTemporary = (e: unknown): boolean =>
  e instanceof Unreachable || (e instanceof ApiError && isRetryable(e));

/**
 * Converts an error to a problem that the page can show. An unexpected error is reported too.
 * @param quota the user's quota in bytes, for errors of messages
 */
export function problemOf(env: Environment, e: unknown, quota = 0): Problem {
  if (!isExpected(e)) {
    env.report(e);
    return { code: 'unexpected' };
  }
  if (e instanceof Refusal) return e.problem;
  if (e instanceof Unreachable || e instanceof NotLoaded) return { code: 'offline' };
  if (isStorageFull(e)) return { code: 'storage_full' };
  if (!(e instanceof ApiError)) return { code: 'refused', detail: String(e) };
  switch (e.code) {
    case 'rate_limited':
    case 'overloaded':
      return { code: 'busy', until: env.now() + e.retryAfterMs };
    case 'not_ready':
    case 'unavailable':
      return { code: e.members['reason'] === 'disk_full' ? 'node_full' : 'node_unavailable' };
    case 'store_timeout':
      return { code: 'node_unavailable' };
    case 'not_member':
    case 'not_admin':
    case 'group_busy':
    case 'group_frozen':
    case 'node_removed':
    case 'disk_low':
      return { code: e.code };
    case 'group_full':
      return { code: e.code, limit: MAX_MEMBERS };
    case 'not_invited':
      return {
        code: e.code,
        ...(isRemoval(e) && { removed: true }),
        ...(e.members['reason'] === 'replaced' && { replaced: true }),
      };
    case 'too_many_invitations':
      return { code: 'replaced_today' };
    case 'quota_exceeded':
      return { code: e.code, limit: quota };
    case 'stale_prev':
      return { code: 'group_changed' };
    default:
      return { code: 'refused', detail: e.detail, ...(e.requestId && { requestId: e.requestId }) };
  }
}
