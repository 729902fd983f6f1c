/** Web Push: the browser's push service wakes the service worker, even while no tab is open. A push has no content. */
import { type Problem, Refusal } from '../../../model';
import { equal, unbase64 } from '../../base/bytes';
import type { Environment } from '../../base/environment';
import { tolerate } from '../../base/errors';
import { ownRegistration } from '../../browser/offline';
import type { Account } from '../../store/documents';
import { type Api, ApiError, hasCode } from '../../sync/node/api';
import { problemOf } from '../../sync/node/problems';
import type { Session } from '../../sync/session';

const MAX_FORMER = 16;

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
async function subscribe({ api, store, self }: Session): Promise<string> {
  const { key, subscriptions } = await api.get<{ key: string; subscriptions: { id: string }[] }>('/push');
  // Each switch of nodes leaves a dead subscription behind, and a user may have only a few.
  const { push: last, formerPushes = [] } = store.tables.account.at('me').peek() ?? {};
  for (const { id } of subscriptions.filter(one => formerPushes.includes(one.id))) await remove(api, id);
  const { endpoint } = await subscription(
    api.base,
    Uint8Array.from(unbase64(key.replaceAll('-', '+').replaceAll('_', '/'))),
  );
  const { id } = await api.post<{ id: string }>('/push', { endpoint });
  if (last && last !== id && subscriptions.some(one => one.id === last)) await remove(api, last);
  const { mutesIn } = await import('./mutes');
  const mutes = mutesIn(
    (await store.db.all('entry')).map(({ value }) => value),
    self,
    api.env.now(),
  );
  // The mute list is best-effort: without it the node sends more pushes, which the service worker silences.
  if (mutes) await api.request('PUT', '/push', mutes).catch(tolerate(store.env));
  return id;
}

const remove = (api: Api, id: string): Promise<unknown> =>
  api.request('DELETE', `/push/${encodeURIComponent(id)}`, '', { keepalive: true }).catch(tolerate(api.env));

function renewed(account: Account | undefined, id: string): Account | undefined {
  if (!account?.push || account.push === id) return account;
  const formerPushes = [account.push, ...(account.formerPushes ?? [])].filter(one => one !== id).slice(0, MAX_FORMER);
  return { ...account, push: id, formerPushes };
}

function problemWith(env: Environment, e: unknown): Problem {
  if (e instanceof DOMException) return { code: e.name === 'NotAllowedError' ? 'push_forbidden' : 'push_failed' };
  if (!(e instanceof ApiError)) return problemOf(env, e);
  return { code: hasCode(e, 'rate_limited', 'overloaded') ? 'push_full' : 'push_unknown' };
}

export async function start(session: Session): Promise<void> {
  try {
    const id = await subscribe(session);
    await session.store.tables.account.change('me', old => old && { ...old, push: id });
  } catch (e) {
    await stop(session);
    throw new Refusal(problemWith(session.env, e));
  }
}

/**
 * Renews the subscription: the browser or the node may have dropped it, and another node has another key. Returns
 * false after a failure.
 */
export async function renew(session: Session): Promise<boolean> {
  const { api, store } = session;
  try {
    const id = await store.tabs.exclusively('push', () => subscribe(session));
    const account = await store.tables.account.change('me', old => renewed(old, id));
    // The user has disabled push meanwhile, perhaps in another tab.
    if (!account?.push) await end(api, id);
    return true;
  } catch (e) {
    if (problemWith(session.env, e).code === 'push_forbidden' || hasCode(e, 'validation')) await stop(session);
    return false;
  }
}

export async function stop({ api, store }: Session): Promise<void> {
  await end(api, store.tables.account.at('me').peek()?.push);
  await store.tables.account.change('me', old => old && { ...old, push: undefined });
}

/** Unsubscribes without waiting for the node, which may be down. The push service then refuses the node's next push. */
export async function end(api: Api, id: string | undefined): Promise<void> {
  if (id) void remove(api, id);
  const registration = await ownRegistration(api.base);
  await registration?.pushManager
    .getSubscription()
    .then(old => old?.unsubscribe())
    .catch(() => undefined);
}
