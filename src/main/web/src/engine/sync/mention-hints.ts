/** Mention hints ask nodes to push a text to the people whom it mentions or answers, even if they have muted the group. */
import type { ReadonlySignal } from '@preact/signals';
import type { ChatId, MessageId } from '../../model';
import { reportIfUnexpected } from '../base/errors';
import { chunks } from '../base/lists';
import { computedFor, computedList } from '../base/signals';
import { DAY } from '../base/time';
import { TEXT } from '../protocol/content';
import { personOf } from '../protocol/conversation/chat-facts';
import { membersOf } from '../protocol/group';
import { ALL } from '../protocol/items';
import { MAX_NAMED } from '../protocol/records';
import type { Messages } from '../store/messages/messages';
import { viewOf } from '../store/messages/stored';
import { ChatJobs } from './chat-jobs';
import { isTemporary } from './node/problems';
import { postMessage, signMessage } from './post';
import type { Session } from './session';

/** The number of a chat's texts whose hints can wait. Older ones are dropped. */
const MAX_QUEUED = 100;

/** Notes that a sent text needs its hints. They have a queue of their own, so that they hold up no other text. */
export async function queueMentionHints({ store }: Session, chat: ChatId, id: MessageId): Promise<void> {
  if (!store.tables.chat.at(chat).peek()?.peer)
    await store.tables.chat.change(
      chat,
      old => old && { ...old, unhinted: [...(old.unhinted ?? []), id].slice(-MAX_QUEUED) },
    );
}

/** Sends the queued hints while there is a connection, until `end`. */
export function watchMentionHints(
  session: Session,
  messages: Messages,
  isLive: ReadonlySignal<boolean>,
  end: AbortSignal,
): void {
  const { chat: chats } = session.store.tables;
  const nextIn = computedFor(chat => chats.get(chat)?.unhinted?.[0]);
  const jobs = new ChatJobs(session, end, async chat => {
    const id = nextIn(chat).peek();
    if (!id || !isLive.peek()) return undefined;
    await sendMentionHints(session, messages, chat, id);
    await chats.change(chat, old => old && { ...old, unhinted: old.unhinted?.filter(one => one !== id) });
    return nextIn(chat).peek() ? 0 : undefined;
  });
  const due = computedList(() => (isLive.value ? chats.ids.value.filter(chat => nextIn(chat).value) : []));
  end.addEventListener(
    'abort',
    due.subscribe(all => all.forEach(chat => jobs.run(chat))),
  );
}

/** Sends the hints of a stored text. It rethrows only temporary failures; nodes ignore the duplicates of a retry. */
async function sendMentionHints(session: Session, messages: Messages, chatId: ChatId, id: MessageId): Promise<void> {
  const { env, self, store } = session;
  const chat = store.tables.chat.at(chatId).peek();
  const number = store.tables.chat.numberOf(chatId);
  if (!chat || chat.peer || number === undefined) return;
  const find = (one: MessageId) => store.db.message(number, one);
  const text = await find(id);
  if (!text) return;
  const facts = await messages.loadFacts(chatId);
  const { content, disappearsAt = Infinity } = viewOf(text, facts, env.now());
  const until = Math.min(text.ts + DAY, disappearsAt);
  if (content?.type !== TEXT || until <= env.now()) return;
  const users = new Set(content.mentions?.map(({ user }) => personOf(facts, user)));
  const answered = content.replyTo && (await find(content.replyTo));
  if (answered) users.add(personOf(facts, answered.author));
  // Nodes deliver a hint to the address of `@all` only from an admin.
  if (content.notifiesAll && facts.group)
    for (const user of chat.role === 'admin' ? [ALL] : membersOf(facts.group).keys()) users.add(user);
  users.delete(self);
  try {
    for (const to of chunks(users.has(ALL) ? [ALL] : [...users].sort(), MAX_NAMED)) {
      const hint = { msg_type: TEXT, text: text.id, control: new Uint8Array(), to, until };
      await postMessage(session, chat, await signMessage(session, chat, hint));
    }
  } catch (e) {
    if (isTemporary(e)) throw e;
    reportIfUnexpected(env, e);
  }
}
