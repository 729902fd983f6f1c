/** About the time of one animation frame. */
const SLICE_MS = 12;

/**
 * Keeps the items for which `check` does not throw. Yields to the event loop in between, since a signature takes about a millisecond.
 */
export async function keepValid<T>(items: readonly T[], check: (item: T) => void): Promise<T[]> {
  const valid: T[] = [];
  let began = performance.now();
  for (const item of items) {
    try {
      check(item);
      valid.push(item);
    } catch {
      // Invalid items are dropped: no honest node sends them.
    }
    if (performance.now() - began > SLICE_MS) {
      await nextTask();
      began = performance.now();
    }
  }
  return valid;
}

/** Yields to the event loop. Unlike `setTimeout`, this is not throttled to one second in a hidden page. */
function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise(resolve => {
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}
