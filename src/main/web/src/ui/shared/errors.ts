/** The reporting of unexpected errors in the UI. */
import { isExpected, isStorageFull, NotLoaded, reportIfUnexpected, tolerate } from '../../engine/base/errors';
import { type Problem, Refusal } from '../../model';
import { pageEnvironment } from './environment';

/** A `catch` handler that reports the error unless it is expected. */
export const reportUnexpected = tolerate(pageEnvironment);

/** Converts an error to a problem to display, and reports it if it is unexpected. */
export function problemOf(error: unknown): Problem {
  reportIfUnexpected(pageEnvironment, error);
  if (error instanceof Refusal) return error.problem;
  if (error instanceof NotLoaded) return { code: 'offline' };
  if (isStorageFull(error)) return { code: 'storage_full' };
  return isExpected(error) ? { code: 'refused', detail: String(error) } : { code: 'unexpected' };
}
