/** Small background jobs that keep the device in sync with its node. Each function returns a stop function. */
import { computed, effect, type ReadonlySignal } from '@preact/signals';
import type { Address, ChatId } from '../../model';
import { enableOfflineCache } from '../browser/offline';
import type { Status } from '../store/status';
import type { Chats } from './chats';
import { othersIn } from './node/failover';
import { isTemporary } from './node/problems';
import type { People } from './people';
import type { Session } from './session';

/** Makes each tab follow the leader's failover. The tab must then work without the node that served its code. */
export function followNode({ api, store }: Session): () => void {
  const list = store.tables.nodes.at('current');
  let { url } = api;
  const stops = [
    list.subscribe(() => {
      if (url !== api.url) api.abortRunning();
      url = api.url;
    }),
    computed(() => othersIn(list.value, api.base).length > 0).subscribe(any => any && enableOfflineCache()),
  ];
  return () => stops.forEach(stop => stop());
}

/** Sends the pending read positions on each connection, and after the chat list was fetched. */
export function watchReadPositions(session: Session, isLive: ReadonlySignal<boolean>, chats: Chats): () => void {
  const { chat, node } = session.store.tables;
  const lostJoins = computed(() => chat.all().filter(one => one.joinLost).length);
  const isDue = computed(() => isLive.value && node.get('current')?.listed === true);
  return effect(() => {
    void lostJoins.value;
    if (isDue.value) queueMicrotask(() => session.background(chats.sendReadReceipts()));
  });
}

/** Stores the members of each group as soon as it is accepted. */
export function watchGroups(
  session: Session,
  status: ReadonlySignal<Status>,
  chats: Chats,
  accepted: ReadonlySignal<readonly ChatId[]>,
): () => void {
  const { members } = session.store.tables;
  const tried = new Set<ChatId>();
  return effect(() => {
    if (status.value.state !== 'live') tried.clear();
    for (const id of accepted.value.filter(id => !tried.has(id) && !members.at(id).peek())) {
      tried.add(id);
      session.background(chats.group(id));
    }
  });
}

/** Fetches the identities of some people, also of those who are added later. */
export function watchPeople(
  session: Session,
  status: ReadonlySignal<Status>,
  people: People,
  named: () => readonly Address[],
): () => void {
  const met = new Set<Address>();
  return effect(() => {
    // Requests may have failed, so everybody is looked at again on the next connection.
    if (status.value.state !== 'live') return met.clear();
    const others = named().filter(person => !met.has(person));
    others.forEach(person => met.add(person));
    const asking = people.askAll(others);
    // After a transient failure, these people are fetched again on the next status change.
    asking.catch(e => isTemporary(e) && others.forEach(person => met.delete(person)));
    session.background(asking);
  });
}

/** Loads the code for messages that wait for a reader's public key, once there is such a message. */
export function watchAwaitedKeys(
  session: Session,
  status: ReadonlySignal<Status>,
  people: People,
  end: AbortSignal,
): () => void {
  const { outgoing } = session.store.tables;
  let isLoaded = false;
  return effect(() => {
    if (isLoaded || !outgoing.all().some(one => one.problem?.code === 'no_key')) return;
    isLoaded = true;
    session.background(
      import('./e2ee/awaited-keys').then(({ sendWhenKeysCome }) => sendWhenKeysCome(session, people, status, end)),
    );
  });
}
