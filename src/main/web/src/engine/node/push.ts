/** Web Push: the browser's push service wakes the service worker, even while no page is open. A push has no content. */
import type { Problem } from '../../model';
import { Refusal } from '../../model';
import { type Api, ApiError } from './api';
import { ownRegistration } from '../browser/offline';
import { equal, unbase64 } from '../bytes';
import { problemOf } from '../outbox';
import type { Session } from '../session';

/** The browser's subscription for the node with this key. A subscription for another key is replaced. */
async function subscription(base: string, applicationServerKey: Uint8Array<ArrayBuffer>): Promise<PushSubscription> {
  await navigator.serviceWorker.ready;
  const push = (await ownRegistration(base))?.pushManager;
  if (!push) throw new DOMException('no service worker', 'InvalidStateError');
  const old = await push.getSubscription();
  const key = old?.options.applicationServerKey;
  if (old && key && equal(new Uint8Array(key), applicationServerKey)) return old;
  await old?.unsubscribe();
  return push.subscribe({ userVisibleOnly: true, applicationServerKey });
}

/** Subscribes. This is idempotent: the node returns the same id for the same subscription. */
async function subscribe(api: Api): Promise<string> {
  const { key } = await api.get<{ key: string }>('/push');
  const { endpoint } = await subscription(
    api.base,
    Uint8Array.from(unbase64(key.replaceAll('-', '+').replaceAll('_', '/'))),
  );
  return (await api.post<{ id: string }>('/push', { endpoint })).id;
}

function problemWith(e: unknown): Problem {
  if (e instanceof DOMException) return { code: e.name === 'NotAllowedError' ? 'push_forbidden' : 'push_failed' };
  if (!(e instanceof ApiError)) return problemOf(e);
  return { code: e.code === 'rate_limited' || e.code === 'overloaded' ? 'push_full' : 'push_unknown' };
}

export async function start(session: Session): Promise<void> {
  try {
    const id = await subscribe(session.api);
    await session.store.tables.account.change('me', old => old && { ...old, push: id });
  } catch (e) {
    await stop(session);
    throw new Refusal(problemWith(e));
  }
}

/**
 * Renews the subscription: the browser or the node may have dropped it, and another node has another key. After a
 * temporary failure the next page load retries.
 */
export async function renew(session: Session): Promise<void> {
  const { api, store } = session;
  try {
    const id = await subscribe(api);
    const account = await store.tables.account.change('me', old => (old?.push ? { ...old, push: id } : old));
    // The user has switched it off meanwhile, perhaps in another tab.
    if (!account?.push) await end(api, id);
  } catch (e) {
    if (problemWith(e).code === 'push_forbidden' || (e instanceof ApiError && e.code === 'validation'))
      await stop(session);
  }
}

export async function stop({ api, store }: Session): Promise<void> {
  await end(api, store.tables.account.at('me').peek()?.push);
  await store.tables.account.change('me', old => old && { ...old, push: undefined });
}

/** Unsubscribes without waiting for the node, which may be down. The push service then refuses the node's next push. */
export async function end(api: Api, id: string | undefined): Promise<void> {
  if (id) api.request('DELETE', `/push/${encodeURIComponent(id)}`, '', { keepalive: true }).catch(() => undefined);
  const registration = await ownRegistration(api.base);
  await registration?.pushManager
    .getSubscription()
    .then(old => old?.unsubscribe())
    .catch(() => undefined);
}
