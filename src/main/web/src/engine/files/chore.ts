import { effect, type ReadonlySignal } from '@preact/signals';
import type { Session } from '../session';
import { backOff } from './connections';

/**
 * Runs `work` while `isDue` holds, one run at a time. After a run that fails or returns false it pauses, longer each
 * time, unless `isDue` has changed meanwhile. Returns how to stop.
 */
export function whileDue(
  { env, background }: Session,
  isDue: ReadonlySignal<boolean>,
  work: (signal: AbortSignal) => Promise<boolean>,
): () => void {
  let last = Promise.resolve();
  const repeat = async (signal: AbortSignal): Promise<void> => {
    for (let failures = 0; !signal.aborted;) {
      const run = work(signal);
      background(run);
      if (await run.catch(() => false)) failures = 0;
      else await backOff(env, failures++, signal);
    }
  };
  return effect(() => {
    if (!isDue.value) return undefined;
    const stop = new AbortController();
    last = last.then(() => repeat(stop.signal));
    return () => stop.abort();
  });
}
