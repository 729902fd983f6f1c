/** Fault isolation: a record that cannot be processed harms only itself. */
import { Malformed } from './bytes';
import type { Environment } from './environment';
import { isBrowserFailure, isExpected, reportIfUnexpected } from './errors';

/** Whether an error may be due to one record. Any other, such as a full disk or an unreachable node, affects them all. */
export const isRecordFailure = (e: unknown): boolean =>
  e instanceof Malformed || !(isExpected(e) || isBrowserFailure(e));

/**
 * Processes records in one batch. If that fails, it bisects the batch, and reports the errors of single records.
 * Returns the records that have failed.
 * @param process must be idempotent
 */
export async function processIsolated<T>(
  env: Environment,
  records: readonly T[],
  process: (batch: readonly T[]) => Promise<void>,
): Promise<T[]> {
  if (records.length === 0) return [];
  try {
    await process(records);
    return [];
  } catch (e) {
    if (!isRecordFailure(e)) throw e;
    const middle = records.length >> 1;
    const failed =
      records.length === 1
        ? [...records]
        : [
            ...(await processIsolated(env, records.slice(0, middle), process)),
            ...(await processIsolated(env, records.slice(middle), process)),
          ];
    // The error of a larger batch matters only if it has not recurred.
    if (records.length === 1 || failed.length === 0) env.report(e);
    return failed;
  }
}

/** Derives something from one stored record. If that throws, it reports the error, and returns undefined. */
export function deriveIsolated<T>(env: Environment, derive: () => T): T | undefined {
  try {
    return derive();
  } catch (e) {
    return reportIfUnexpected(env, e);
  }
}
