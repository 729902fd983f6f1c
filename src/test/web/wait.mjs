import { setTimeout as sleep } from 'node:timers/promises';

export const WAIT_MS = 60_000;

/** Repeats a check until it gives something, and returns that. */
export async function until(condition, what) {
  const end = performance.now() + WAIT_MS;
  for (;;) {
    const result = await condition();
    if (result) return result;
    if (performance.now() > end) throw new Error(`gave up waiting for ${what}`);
    await sleep(50);
  }
}
