/** About the time between two pictures. */
const SLICE_MS = 12;

/** Keeps those items that pass a check which may throw, and lets the page answer in between: a signature takes about a millisecond. */
export async function keepValid<T>(items: readonly T[], check: (item: T) => void): Promise<T[]> {
  const valid: T[] = [];
  let began = performance.now();
  for (const item of items) {
    try {
      check(item);
      valid.push(item);
    } catch {
      // Nobody honest sends it.
    }
    if (performance.now() - began > SLICE_MS) {
      await nextTask();
      began = performance.now();
    }
  }
  return valid;
}

/** Unlike a timeout, it does not wait for a second where the page is hidden. */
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
