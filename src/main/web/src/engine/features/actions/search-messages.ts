import type { Signal } from '@preact/signals';
import { fold } from '../../../fold';
import type { Conversation, Found, Time } from '../../../model';
import { TEXT } from '../../protocol/content';
import type { MessageView } from '../../protocol/conversation/message-view';
import { timeOf } from '../../protocol/records';
import { isVisible } from '../../store/chat-state';
import type { User } from '../../user';

const MAX_MESSAGES = 100;

/** The searchable text of a message: its text as it is shown, and the names of its files. */
function wordsOf(user: User, { content }: MessageView): string | undefined {
  if (content?.type !== TEXT) return undefined;
  return [user.contents.withNames(content), ...(content.files ?? []).map(({ name }) => name)].join(' ');
}

/** Adds the newest stored messages that match to `result`, as long as this search is the current one. */
export async function searchMessages(
  user: User,
  chats: readonly Conversation[],
  wanted: string,
  result: Signal<Found | undefined>,
  isCurrent: () => boolean,
): Promise<void> {
  const { store } = user.session;
  const { author } = result.peek()!.filter;
  let oldest: Time = user.session.env.now();
  // A dialog is searched with those that it continues.
  const parts = chats.flatMap(chat => [chat.id, ...user.successors.earlier(chat.id).peek()].map(id => ({ chat, id })));
  for (const { chat, id } of parts) {
    if (author && chat.peer && ![chat.peer.address, user.session.self].includes(author.address)) continue;
    const number = store.tables.chat.numberOf(id)!;
    const stored = store.tables.chat.at(id).peek()!;
    for await (const messages of store.db.pagesBack(number)) {
      const facts = await user.messages.loadFacts(id);
      if (!isCurrent()) return;
      oldest = Math.min(oldest, timeOf(messages[0]!.hlc));
      const hits = messages
        .filter(message => isVisible(stored, facts, message) && (!author || message.author === author.address))
        .filter(message => {
          const words = wordsOf(user, user.contents.view(id, message));
          return words !== undefined && fold(words).includes(wanted);
        });
      const { messages: before, ...found } = result.peek()!;
      const all = [
        ...before,
        ...hits.reverse().map(message => ({ chat, message: user.contents.message(id, message) })),
      ].sort((a, b) => b.message.time - a.message.time);
      const capped = found.capped || all.length > MAX_MESSAGES;
      if (hits.length > 0) result.value = { ...found, capped, messages: all.slice(0, MAX_MESSAGES) };
      // The rest of this chat is older than all results.
      if (capped && timeOf(messages[0]!.hlc) <= all[MAX_MESSAGES - 1]!.message.time) break;
    }
  }
  if (isCurrent()) result.value = { ...result.peek()!, searching: false, since: oldest };
}
