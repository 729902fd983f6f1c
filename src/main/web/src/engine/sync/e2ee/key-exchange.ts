/** Requests missing chat keys and answers others' key requests in the background. Runs only in the leader tab. */
import { computed, effect, type ReadonlySignal } from '@preact/signals';
import type { ChatId } from '../../../model';
import { computedFor } from '../../base/signals';
import type { Status } from '../../store/status';
import { ChatJobs } from '../chat-jobs';
import { roundOf } from '../history-state';
import { type KeyRequesterParts, KeyRequester } from './key-requester';
import type { KeySharer } from './key-sharer';
import { announcedSecret } from './own-key';

interface ExchangeParts extends KeyRequesterParts {
  readonly status: ReadonlySignal<Status>;
  readonly keySharer: KeySharer;
  readonly isAccepted: (chat: ChatId) => boolean;
}

/** Runs the key exchange until `end` aborts. */
export async function exchangeKeys(parts: ExchangeParts, end: AbortSignal): Promise<void> {
  const { session, status, isAccepted, keySharer } = parts;
  const { store } = session;
  const { chat, keyRequests, outgoing, group, keys } = store.tables;
  await keyRequests.load();
  const withUndecrypted = await store.db.chatsWithUndecrypted();
  if (end.aborted) return;

  // Wait while the node is catching up, since it may still receive the missing grants.
  const isReady = computed(() => status.value.state === 'live' && !status.value.catchingUp);
  const secret = computed(() => announcedSecret(session));
  const round = computedFor(id => roundOf(session, chat.getRequired(id)));
  const mayPost = (id: ChatId): boolean => secret.value !== undefined && isAccepted(id);
  const isWriting = computedFor(id => outgoing.all().some(one => one.chat === id));
  const membership = computedFor(id => {
    const { joined, role, history } = chat.getRequired(id);
    return `${joined} ${role} ${history}`;
  });
  const renewed = computedFor(id => chat.getRequired(id).pinCheck?.renewed.join());
  const opCount = computedFor(id => group.get(id)?.ops.length);

  const asker = new KeyRequester(parts);
  const asking = new ChatJobs(session, end, async id => (isReady.value ? asker.run(id, mayPost(id)) : undefined));
  const answering = new ChatJobs(session, end, async id =>
    isReady.value && mayPost(id) ? keySharer.answerDue(chat.peekRequired(id), isWriting(id).value) : undefined,
  );

  const watched = new Set<ChatId>();
  const stops: (() => void)[] = [];
  /** Runs both jobs for a chat now, and whenever something changes that they depend on. */
  const watch = (id: ChatId): void => {
    if (watched.has(id) || !chat.at(id).peek()) return;
    watched.add(id);
    const state = computed(() =>
      [isReady.value, round(id).value, secret.value, mayPost(id), membership(id).value].join(),
    );
    stops.push(
      effect(() => {
        void [state.value, keyRequests.get(id), keys.get(id), opCount(id).value, renewed(id).value];
        asking.run(id);
        answering.run(id);
      }),
      isWriting(id).subscribe(writes => writes && answering.run(id)),
    );
  };
  const wake = (id: ChatId): void => (watched.has(id) ? asking.run(id) : watch(id));
  stops.push(
    store.onMessages(({ chat: id, added }) => added.some(({ closed }) => closed === 'waiting') && wake(id)),
    parts.grants.onAnswer(id => watched.has(id) && asking.run(id)),
    keyRequests.ids.subscribe(ids => ids.forEach(watch)),
  );
  end.addEventListener('abort', () => stops.forEach(stop => stop()));
  chat.ids
    .peek()
    .filter(id => withUndecrypted.has(chat.requiredNumber(id)))
    .forEach(watch);
}
