// How the web tests wait. They never sleep.
import { channel } from 'node:diagnostics_channel';

/** The runner extends it for a debugger. */
export const WAIT_MS = Number(process.env.TEST_WAIT_MS ?? 60_000);
const POLL_MS = 50;

/** Tells the runner of each step that begins or ends, so that it can detect a wait without a timeout. */
export const progress = channel('progress');

let watch = check => void check();

/** Makes `until` check whenever a signal changes, so that it misses no short state. Takes `effect` of the signals. */
export const watchSignals = effect => void (watch = effect);

/**
 * Resolves with the first truthy result of `condition`, and fails if that throws. Checks of an async condition never
 * overlap.
 * @template T
 * @param {() => T} condition
 * @param {string} what
 * @returns {Promise<Exclude<Awaited<T>, false | 0 | '' | null | undefined>>}
 */
export async function until(condition, what, patienceMs = WAIT_MS) {
  // Created here, so that its stack shows the test.
  const tooLate = new Error(`never came: ${what}`);
  progress.publish(what);
  let deadline, polling, stopWatching;
  try {
    return await new Promise((resolve, reject) => {
      let isPaused = false;
      const take = result => {
        isPaused = Boolean(result);
        if (result) resolve(result);
      };
      const check = () => {
        if (isPaused) return;
        isPaused = true;
        try {
          const result = condition();
          if (result instanceof Promise) result.then(take, reject);
          else take(result);
        } catch (e) {
          reject(e);
        }
      };
      deadline = setTimeout(() => reject(tooLate), patienceMs);
      polling = setInterval(check, POLL_MS);
      stopWatching = watch(check);
    });
  } finally {
    clearTimeout(deadline);
    clearInterval(polling);
    stopWatching?.();
    progress.publish(what);
  }
}

/**
 * Retries `assertion` until it no longer throws, and fails with its last error. It must have no side effects.
 * @param {() => void | Promise<void>} assertion
 */
export async function eventually(assertion) {
  let lastError;
  const failed = error => {
    lastError = error;
    return false;
  };
  // Not async, so that `until` runs a synchronous assertion at every change of a signal.
  const passes = () => {
    try {
      const result = assertion();
      return result instanceof Promise ? result.then(() => true, failed) : true;
    } catch (error) {
      return failed(error);
    }
  };
  try {
    await until(passes, 'the result of an assertion');
  } catch (timeout) {
    throw lastError ?? timeout;
  }
}

/**
 * Waits until each engine has nothing in progress, for example to show that something did not happen. An event that
 * has not reached an engine does not count: wait for its effect with `until`.
 */
export async function idle(...people) {
  await until(() => Promise.all(people.map(one => one.idle())), 'the end of all work');
}
