import type { Signal } from '@preact/signals';
import { fold } from '../../fold';
import type { Conversation, Found, Time } from '../../model';
import type { Successors } from '../features/succession/successors';
import { TEXT } from '../protocol/content';
import type { MessageView } from '../protocol/conversation/message-view';
import { timeOf } from '../protocol/records';
import { isVisible } from '../store/chat-state';
import type { Messages } from '../store/messages/messages';
import type { Session } from '../sync/session';
import type { Contents } from './contents';

const MAX_MESSAGES = 100;

export interface MessageSearchParts {
  readonly session: Session;
  readonly messages: Messages;
  readonly contents: Contents;
  readonly successors: Successors;
}

/** The searchable text of a message: its text as it is shown, and the names of its files. */
function wordsOf(parts: MessageSearchParts, { content }: MessageView): string | undefined {
  if (content?.type !== TEXT) return undefined;
  return [parts.contents.withNames(content), ...(content.files ?? []).map(({ name }) => name)].join(' ');
}

/** Adds the newest stored messages that match to `result`, as long as this search is the current one. */
export async function searchMessages(
  parts: MessageSearchParts,
  chats: readonly Conversation[],
  wanted: string,
  result: Signal<Found | undefined>,
  isCurrent: () => boolean,
): Promise<void> {
  const { store } = parts.session;
  const { author } = result.peek()!.filter;
  let oldest: Time = parts.session.env.now();
  // A dialog is searched with those that it continues.
  const searched = chats.flatMap(chat =>
    [chat.id, ...parts.successors.earlier(chat.id).peek()].map(id => ({ chat, id })),
  );
  for (const { chat, id } of searched) {
    if (author && chat.peer && ![chat.peer.address, parts.session.self].includes(author.address)) continue;
    const number = store.tables.chat.numberOf(id)!;
    const stored = store.tables.chat.at(id).peek()!;
    for await (const messages of store.db.pagesBack(number)) {
      const facts = await parts.messages.loadFacts(id);
      if (!isCurrent()) return;
      oldest = Math.min(oldest, timeOf(messages[0]!.hlc));
      const hits = messages
        .filter(message => isVisible(stored, facts, message) && (!author || message.author === author.address))
        .filter(message => {
          const words = wordsOf(parts, parts.contents.view(id, message));
          return words !== undefined && fold(words).includes(wanted);
        });
      const { messages: before, ...found } = result.peek()!;
      const all = [
        ...before,
        ...hits.reverse().map(message => ({ chat, message: parts.contents.message(id, message) })),
      ].sort((a, b) => b.message.time - a.message.time);
      const capped = found.capped || all.length > MAX_MESSAGES;
      if (hits.length > 0) result.value = { ...found, capped, messages: all.slice(0, MAX_MESSAGES) };
      // The rest of this chat is older than all results.
      if (capped && timeOf(messages[0]!.hlc) <= all[MAX_MESSAGES - 1]!.message.time) break;
    }
  }
  if (isCurrent()) result.value = { ...result.peek()!, searching: false, since: oldest };
}
