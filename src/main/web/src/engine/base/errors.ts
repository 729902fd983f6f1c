/** The one rule for which errors are expected. Any other error is a defect, and is reported. */
import { summaryOf } from '../../diagnostics';
import { Refusal } from '../../model';
import type { Environment } from './environment';

/** A failure that correct code meets: the node is unreachable or refuses, input is malformed, and the like. */
export class ExpectedError extends Error {}

/** A script or another part of the page could not be fetched. */
export class NotLoaded extends ExpectedError {}

/** This browser's database is from a version that the page no longer upgrades. */
export class OutdatedDatabase extends ExpectedError {}

/** For `import()`. Offline it fails with a `TypeError` without frames; one with frames comes from the script itself. */
export function notLoaded(cause: unknown): never {
  const isMissing = cause instanceof TypeError && summaryOf(cause).frames.length === 0;
  throw isMissing ? new NotLoaded('a part of the page is missing', { cause }) : cause;
}

/** Work was cancelled, or the engine has ended. */
export const isAbort = (e: unknown): boolean => e instanceof DOMException && e.name === 'AbortError';

/** An action can outlive its user, who has logged out or got a new key meanwhile. Then it is cancelled. */
export function activeUser<User>(user: User | undefined): User {
  if (!user) throw new DOMException('the user has ended', 'AbortError');
  return user;
}

export const isStorageFull = (e: unknown): boolean => e instanceof DOMException && e.name === 'QuotaExceededError';

export const isExpected = (e: unknown): boolean =>
  e instanceof ExpectedError || e instanceof Refusal || isAbort(e) || isStorageFull(e);

export function reportIfUnexpected(env: Environment, e: unknown): undefined {
  if (!isExpected(e)) env.report(e);
}

/** For a failure in one chat, which must stop no other. A failure of the device's storage stops all, so it is thrown. */
export function reportOrRethrow(env: Environment, e: unknown): void {
  if (e instanceof DOMException) throw e;
  reportIfUnexpected(env, e);
}

/** A `catch` handler for work that the caller can do without. It reports unexpected errors, and returns `fallback`. */
export function tolerate(env: Environment): (e: unknown) => undefined;
export function tolerate<const T>(env: Environment, fallback: T): (e: unknown) => T;
export function tolerate(env: Environment, fallback?: unknown): (e: unknown) => unknown {
  return e => {
    reportIfUnexpected(env, e);
    return fallback;
  };
}
