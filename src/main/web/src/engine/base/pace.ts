import type { Environment } from './environment';
import { reportIfUnexpected } from './errors';

/** How long work may run before it yields to the event loop: about one animation frame. */
const SLICE_MS = 12;

/**
 * Returns a function to await between the steps of long work. It yields to the event loop about once in a frame.
 * @param giveWay is awaited then too, so that more urgent work can finish first
 */
export function pacer(env: Environment, giveWay?: () => Promise<unknown>): () => Promise<void> {
  let began = env.monotonic();
  return async () => {
    if (env.monotonic() - began <= SLICE_MS) return;
    await nextTask();
    await giveWay?.();
    began = env.monotonic();
  };
}

/**
 * Keeps the items for which `check` does not throw. Yields to the event loop in between, since a signature takes about
 * a millisecond.
 */
export async function keepValid<T>(
  env: Environment,
  items: readonly T[],
  check: (item: T) => void,
  pause = pacer(env),
): Promise<T[]> {
  const valid: T[] = [];
  for (const item of items) {
    try {
      check(item);
      valid.push(item);
    } catch (e) {
      // Invalid items are dropped: no honest node sends them.
      reportIfUnexpected(env, e);
    }
    await pause();
  }
  return valid;
}

/** Yields to the event loop. Unlike `setTimeout`, this is not throttled to one second in a hidden page. */
export function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise(resolve => {
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}
