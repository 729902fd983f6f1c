import { effect, type ReadonlySignal } from '@preact/signals';
import { type Environment, sleep } from './environment';

const INITIAL_BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 30_000;

/** Sleeps with exponential backoff, for at least `leastMs`. Returns early if the signal aborts. */
export function backOff(env: Environment, failures: number, signal: AbortSignal, leastMs = 0): Promise<void> {
  return sleep(env, Math.min(MAX_BACKOFF_MS, Math.max(leastMs, INITIAL_BACKOFF_MS * 2 ** failures)), signal);
}

interface Runner {
  readonly env: Environment;
  readonly background: (work: Promise<unknown>) => void;
}

/**
 * Runs `work` while `isDue` holds, one run at a time. A run that fails or returns false is retried with backoff, unless
 * `isDue` has changed meanwhile. A run that returns a number sets the delay in milliseconds. Returns a stop function.
 */
export function retryWhileDue(
  { env, background }: Runner,
  isDue: ReadonlySignal<boolean>,
  work: (signal: AbortSignal) => Promise<boolean | number>,
): () => void {
  let last = Promise.resolve();
  const repeat = async (signal: AbortSignal): Promise<void> => {
    for (let failures = 0; !signal.aborted;) {
      const run = work(signal);
      background(run);
      const outcome = await run.catch(() => false);
      if (outcome === false) await backOff(env, failures++, signal);
      else failures = 0;
      if (typeof outcome === 'number') await sleep(env, outcome, signal);
    }
  };
  return effect(() => {
    if (!isDue.value) return undefined;
    const stop = new AbortController();
    last = last.then(() => repeat(stop.signal));
    return () => stop.abort();
  });
}
