/** Forwards the unexpected errors of the service worker to the web client's diagnostics. */
import { pushCache, scopedName } from './base-url';
import type { ErrorSummary } from './diagnostics';

/** The cache entry with the last error that occurred while no tab was open. */
const LAST_ERROR = 'last-error';

const channelOf = (base: URL) => new BroadcastChannel(scopedName('errors', base));

/** Returns the service worker's error reporter, which notifies the open tabs, or else the next one to open. */
export function errorSender(base: URL, openPages: () => Promise<readonly unknown[]>): (summary: ErrorSummary) => void {
  const channel = channelOf(base);
  const storeIfUnseen = async (summary: ErrorSummary): Promise<void> => {
    if ((await openPages()).length > 0) return;
    await (await caches.open(pushCache(base))).put(LAST_ERROR, new Response(JSON.stringify(summary)));
  };
  return summary => {
    channel.postMessage(summary);
    // Ignore a failure here, since reporting it would recurse.
    storeIfUnseen(summary).catch(() => undefined);
  };
}

/** In a tab, receives the service worker's stored error and all later ones. */
export async function receiveErrors(base: URL, keep: (summary: ErrorSummary) => void): Promise<void> {
  channelOf(base).onmessage = ({ data }) => keep(data);
  const cacheName = pushCache(base);
  // A browser may have no caches, or may refuse them.
  const stored = await globalThis.caches?.match(LAST_ERROR, { cacheName }).catch(() => undefined);
  if (!stored) return;
  keep(await stored.json());
  await (await caches.open(cacheName)).delete(LAST_ERROR);
}
