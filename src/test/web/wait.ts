/** How the engine's tests wait. They never sleep. */
import { effect } from '@preact/signals';

const PATIENCE_MS = 60_000;
const POLL_MS = 50;

type Truthy<T> = Exclude<Awaited<T>, false | 0 | '' | null | undefined>;

/**
 * Resolves with the first truthy result of `condition`, and fails if that throws. It is checked regularly, and whenever
 * a signal that it reads changes. Checks of an async condition never overlap.
 */
export async function until<T>(condition: () => T, what: string, patienceMs = PATIENCE_MS): Promise<Truthy<T>> {
  // Created here, so that its stack shows the test.
  const tooLate = new Error(`never came: ${what}`);
  let deadline: NodeJS.Timeout | undefined;
  let polling: NodeJS.Timeout | undefined;
  let stopWatching: (() => void) | undefined;
  try {
    return await new Promise<Truthy<T>>((resolve, reject) => {
      let isPaused = false;
      const take = (result: unknown): void => {
        isPaused = Boolean(result);
        if (result) resolve(result as Truthy<T>);
      };
      const check = (): void => {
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
      stopWatching = effect(check);
    });
  } finally {
    clearTimeout(deadline);
    clearInterval(polling);
    stopWatching?.();
  }
}

/**
 * Waits until each engine has nothing in progress, for example to show that something did not happen. An event that
 * has not reached an engine does not count: wait for its effect with `until`.
 */
export async function idle(...people: { idle(): Promise<void> }[]): Promise<void> {
  await until(() => Promise.all(people.map(one => one.idle())), 'the end of all work');
}
