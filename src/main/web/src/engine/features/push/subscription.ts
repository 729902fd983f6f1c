/** Web Push: the browser's push service wakes the service worker, even while no tab is open. A push has no content. */
import { type Problem, type PushTest, Refusal } from '../../../model';
import { equal, unbase64 } from '../../base/bytes';
import type { Environment } from '../../base/environment';
import { tolerate } from '../../base/errors';
import { ownRegistration } from '../../browser/offline';
import type { Account } from '../../store/documents';
import { type Api, ApiError, hasCode } from '../../sync/node/api';
import { isRetryable, problemOf } from '../../sync/node/problems';
import type { Session } from '../../sync/session';

const MAX_FORMER = 16;

async function pushManagerOf(base: string): Promise<PushManager> {
  await navigator.serviceWorker.ready;
  const push = (await ownRegistration(base))?.pushManager;
  if (!push) throw new DOMException('no service worker', 'InvalidStateError');
  return push;
}

/** The browser's subscription for the node with this key. One for another key is replaced, and so is one that `isStale`. */
async function subscription(
  push: PushManager,
  applicationServerKey: Uint8Array<ArrayBuffer>,
  isStale: boolean,
): Promise<PushSubscription> {
  const old = await push.getSubscription();
  const key = old?.options.applicationServerKey;
  if (old && key && !isStale && equal(new Uint8Array(key), applicationServerKey)) return old;
  await old?.unsubscribe();
  return push.subscribe({ userVisibleOnly: true, applicationServerKey });
}

/**
 * Subscribes. This is idempotent: the node returns the same id for the same subscription.
 * @param manager that of the service worker, if this runs there
 */
export async function subscribe({ api, store }: Session, manager?: PushManager): Promise<string> {
  const { key, subscriptions } = await api.get<{ key: string; subscriptions: { id: string }[] }>('/push');
  // Each switch of nodes leaves a dead subscription behind, and a user may have only a few.
  const { push: last, formerPushes = [] } = store.tables.account.at('me').peek() ?? {};
  for (const { id } of subscriptions.filter(one => formerPushes.includes(one.id))) await remove(api, id);
  // The node drops a subscription that the push service has declared dead, which the browser may not know.
  const isListed = subscriptions.some(one => one.id === last);
  const { endpoint } = await subscription(
    manager ?? (await pushManagerOf(api.base)),
    Uint8Array.from(unbase64(key.replaceAll('-', '+').replaceAll('_', '/'))),
    last !== undefined && !isListed,
  );
  const { id } = await api.post<{ id: string }>('/push', { endpoint });
  if (last && last !== id && isListed) await remove(api, last);
  return id;
}

/** Uploads the mute list. This is best-effort: without it the node sends more pushes, which the service worker silences. */
export async function uploadStoredMutes(session: Session): Promise<void> {
  const { api, store } = session;
  const { mutesIn } = await import('./mutes');
  const mutes = mutesIn(
    (await store.db.all('entry')).map(({ value }) => value),
    session,
  );
  if (mutes) await api.request('PUT', '/push', mutes).catch(tolerate(store.env));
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
  if (hasCode(e, 'rate_limited', 'overloaded')) return { code: 'push_full' };
  return e instanceof ApiError && !isRetryable(e) ? { code: 'push_unknown' } : problemOf(env, e);
}

export async function start(session: Session): Promise<void> {
  await subscribeAndStore(session).catch(async e => {
    await stop(session);
    throw new Refusal(problemWith(session.env, e));
  });
}

/**
 * The lock also covers storing the id, or a concurrent renewal would take the new subscription for a dead one.
 * @param enables whether to turn pushes on. Otherwise the subscription ends if the user has turned them off meanwhile.
 */
const subscribeAndStore = (session: Session, enables = true): Promise<string> =>
  session.store.tabs.exclusively('push', async () => {
    const id = await subscribe(session);
    const account = await session.store.tables.account.change('me', old =>
      renewed(old && enables ? { ...old, push: old.push ?? id } : old, id),
    );
    await (account?.push ? uploadStoredMutes(session) : end(session.api, id));
    return id;
  });

/** Asks the node for a push. A subscription that turns out to be dead is replaced, and tested again. */
export async function test(session: Session): Promise<PushTest> {
  const attempt = async (): Promise<PushTest> => {
    const id = await subscribeAndStore(session).catch(e => Promise.reject(new Refusal(problemWith(session.env, e))));
    return session.api
      .post<PushTest>(`/push/${encodeURIComponent(id)}/test`, {})
      .catch(e => Promise.reject(new Refusal(problemOf(session.env, e))));
  };
  const first = await attempt();
  return first.result === 'gone' ? attempt() : first;
}

/**
 * Renews the subscription: the browser or the node may have dropped it, and another node has another key. Returns
 * false after a failure.
 */
export async function renew(session: Session): Promise<boolean> {
  try {
    await subscribeAndStore(session, false);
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
