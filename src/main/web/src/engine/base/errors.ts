/** The one rule for which errors are expected. Any other error is a defect, and is reported. */
import { summaryOf } from '../../diagnostics';
import { Refusal } from '../../model';
import type { Environment } from './environment';

/** A failure that is not a bug, such as an unreachable node, a rejected request or malformed input. */
export class ExpectedError extends Error {}

/** A script or another resource of the web client could not be fetched. */
export class NotLoaded extends ExpectedError {}

/** The schema version of this browser's database is too old to be migrated. */
export class OutdatedDatabase extends ExpectedError {}

/** A newer web client has migrated this browser's database, for example before its node was rolled back. */
export class OutdatedClient extends ExpectedError {}

/**
 * Converts a network failure of `import()`, a `TypeError` without stack frames, to `NotLoaded`. An error with frames
 * comes from the script itself.
 */
export function notLoaded(cause: unknown): never {
  const isMissing = cause instanceof TypeError && summaryOf(cause).frames.length === 0;
  throw isMissing ? new NotLoaded('a part of the page is missing', { cause }) : cause;
}

/** Whether an error means that the work was cancelled or the engine has stopped. */
export const isAbort = (e: unknown): boolean => e instanceof DOMException && e.name === 'AbortError';

/** Returns the user, or aborts the calling action if the user has logged out or changed keys meanwhile. */
export function activeUser<User>(user: User | undefined): User {
  if (!user) throw new DOMException('the user has ended', 'AbortError');
  return user;
}

/** Returns a value that an invariant guarantees, where types cannot express it. A missing one is a defect. */
export function required<T>(value: T | null | undefined, what: string): T {
  if (value === undefined || value === null) throw new Error(`missing ${what}`);
  return value;
}

export const isStorageFull = (e: unknown): boolean => e instanceof DOMException && e.name === 'QuotaExceededError';

export const isExpected = (e: unknown): boolean =>
  e instanceof ExpectedError || e instanceof Refusal || isAbort(e) || isStorageFull(e);

export function reportIfUnexpected(env: Environment, e: unknown): undefined {
  if (!isExpected(e)) env.report(e);
}

/** The errors by which a browser rejects the data of an operation, such as a row with a duplicate key. */
const DATA_ERRORS = ['ConstraintError', 'DataError', 'DataCloneError', 'InvalidCharacterError', 'OperationError'];

/** Whether the browser has failed or cancelled an operation whatever its data, as for a full disk or a closed database. */
export const isBrowserFailure = (e: unknown): boolean => e instanceof DOMException && !DATA_ERRORS.includes(e.name);

/** Isolates a failure in one chat from the others. Storage errors affect all chats, so they are rethrown. */
export function reportOrRethrow(env: Environment, e: unknown): void {
  if (isBrowserFailure(e)) throw e;
  reportIfUnexpected(env, e);
}

/** A `catch` handler for best-effort work. It reports unexpected errors, and returns `fallback`. */
export function tolerate(env: Environment): (e: unknown) => undefined;
export function tolerate<const T>(env: Environment, fallback: T): (e: unknown) => T;
export function tolerate(env: Environment, fallback?: unknown): (e: unknown) => unknown {
  return e => {
    reportIfUnexpected(env, e);
    return fallback;
  };
}
