/** Classifies errors: whether they are transient, and which problem the UI shows. */
import { type Problem, Refusal } from '../../../model';
import type { Environment } from '../../base/environment';
import { isExpected, isStorageFull, NotLoaded } from '../../base/errors';
import { MAX_MEMBERS } from '../../protocol/e2ee/audience';
import { ApiError, hasCode, Unreachable } from './api';

/** Whether a rejection means that the user was removed. A restored node also rejects users whose join it has lost. */
export const isRemoval = ({ members: { reason } }: Pick<ApiError, 'members'>): boolean =>
  reason !== undefined && reason !== 'waiting';

/** Whether the node denies access until an admin has approved the user. */
export const isWaiting = (e: unknown): boolean => hasCode(e, 'not_invited') && e.members['reason'] === 'waiting';

/** Whether the user has created or joined listed groups too often today. */
export const isDailyLimit = (e: unknown): boolean =>
  hasCode(e, 'rate_limited') && e.members['reason'] === 'daily_limit';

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

/** Whether this device has failed to apply an op of a group or of the roster. */
export const isOpFailure = (e: unknown): boolean => e instanceof Refusal && e.problem.code === 'op_failed';

export const isTemporary = (e: unknown): boolean =>
  e instanceof Unreachable || (e instanceof ApiError && isRetryable(e));

/**
 * Converts an error to a problem that the UI can show. An unexpected error is reported too.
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
  if (isDailyLimit(e)) return { code: 'daily_limit' };
  switch (e.code) {
    case 'rate_limited':
    case 'overloaded':
    // The node's clock has jumped. Its response has corrected the skew, so the next attempt succeeds.
    case 'stale_timestamp':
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
        ...(isWaiting(e) && { waiting: true }),
        ...(e.members['reason'] === 'replaced' && { replaced: true }),
      };
    case 'invitation_ended':
      // The node has rejected a join of a listed group. Rejections of invite links are handled elsewhere.
      if (e.members['reason'] === 'group_full') return { code: 'group_full', limit: MAX_MEMBERS };
      return { code: e.members['reason'] === 'removed' ? 'banned' : 'group_changed' };
    case 'quota_exceeded':
      return { code: e.code, limit: quota };
    case 'stale_prev':
      return { code: 'group_changed' };
    default:
      return { code: 'refused', detail: e.detail, ...(e.requestId && { requestId: e.requestId }) };
  }
}
