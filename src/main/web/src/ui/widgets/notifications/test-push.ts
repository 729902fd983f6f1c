/** A push has no payload, so a tab leaves a marker by which the service worker recognizes a test. */
import { pushCache, scopedName } from '../../../base-url';
import { MINUTE } from '../../../engine/base/time';
import type { Time } from '../../../model';

const KEY = 'test';
/** A later push is taken for an ordinary one. */
const MARKER_MS = 2 * MINUTE;

const channelOf = (base: URL): BroadcastChannel => new BroadcastChannel(scopedName('parley-test-push', base));

/** For a tab: marks the next push as a test. `arrived` is called when it is on display, unless `end` comes first. */
export async function expectTestPush(base: URL, now: Time, end: AbortSignal, arrived: () => void): Promise<void> {
  const channel = channelOf(base);
  channel.onmessage = arrived;
  end.addEventListener('abort', () => channel.close());
  await (await caches.open(pushCache(base))).put(KEY, new Response(String(now)));
}

/** Removes the marker, and returns whether a test was expected. */
export async function takeTestMarker(base: URL, now: Time): Promise<boolean> {
  const marker = await caches.match(KEY, { cacheName: pushCache(base) });
  if (!marker) return false;
  await (await caches.open(pushCache(base))).delete(KEY);
  return Math.abs(now - Number(await marker.text())) < MARKER_MS;
}

/** For the service worker: tells the tab that the test is on display. */
export function confirmTestPush(base: URL): void {
  const channel = channelOf(base);
  channel.postMessage(true);
  channel.close();
}
