/** Limits audible notifications on this device, whatever a node sends. Tabs and the service worker share the count. */
import { pushCache } from '../../../base-url';
import type { Time } from '../../../model';

const KEY = 'alerts';
const WINDOW_MS = 5 * 60_000;
const MAX_PER_SOURCE = 10;
const MAX_TOTAL = 30;

/** How much of a source's end is stored. The cache is not encrypted, so it holds no full addresses. */
const SOURCE_CHARS = 4;

/**
 * Counts an alert, and returns whether it may make a sound. If the cache fails, only the node's limits apply.
 * @param source who has caused the alert
 */
export async function mayRing(base: URL, source: string, now: Time): Promise<boolean> {
  const cacheName = pushCache(base);
  const stored = await caches
    .match(KEY, { cacheName })
    .then(found => found?.text())
    .catch(() => undefined);
  const recent = (stored ?? '').split(' ').filter(one => Math.abs(now - parseInt(one)) < WINDOW_MS);
  const suffix = `:${source.slice(-SOURCE_CHARS)}`;
  if (recent.length >= MAX_TOTAL || recent.filter(one => one.endsWith(suffix)).length >= MAX_PER_SOURCE) return false;
  await caches
    .open(cacheName)
    .then(cache => cache.put(KEY, new Response([...recent, now + suffix].join(' '))))
    .catch(() => undefined);
  return true;
}
