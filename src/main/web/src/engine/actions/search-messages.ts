import type { Signal } from '@preact/signals';
import { fold } from '../../fold';
import type { Conversation, Found, Time } from '../../model';
import { isDeleted } from '../chat-state';
import { isShown } from '../chats';
import { attachmentIn } from '../content';
import { timeOf } from '../records';
import type { Message } from '../store/documents';
import type { User } from '../user';
import { messageOf } from '../views/contents';

const MAX_MESSAGES = 100;

/** The searchable text of a message: its text and its file name. */
const wordsOf = ({ text, control }: Message): string =>
  control ? `${text} ${attachmentIn(control)?.name ?? ''}` : text;

/** Adds the stored messages that contain a text to `result`, as long as this search is the current one. */
export async function searchMessages(
  user: User,
  chats: readonly Conversation[],
  wanted: string,
  result: Signal<Found | undefined>,
  isCurrent: () => boolean,
): Promise<void> {
  const { store } = user.session;
  let oldest: Time = Date.now();
  for (const chat of chats) {
    const number = store.tables.chat.numberOf(chat.id)!;
    const stored = store.tables.chat.at(chat.id).peek()!;
    for await (const messages of store.db.pagesBack(number)) {
      if (!isCurrent()) return;
      oldest = Math.min(oldest, timeOf(messages[0]!.hlc));
      const shown = messages.filter(
        message =>
          isShown(message) && !isDeleted(stored, message) && (chat.peer || !user.people.isBlocked(message.author)),
      );
      const hits = shown.filter(message => !message.closed && fold(wordsOf(message)).includes(wanted));
      const { messages: before, ...found } = result.peek()!;
      const all = [
        ...before,
        ...hits.reverse().map(message => ({ chat, message: messageOf(message, user.people, user.session.self) })),
      ];
      if (hits.length > 0) result.value = { ...found, messages: all.slice(0, MAX_MESSAGES) };
      if (all.length >= MAX_MESSAGES) break;
    }
  }
  if (isCurrent()) result.value = { ...result.peek()!, searching: false, since: oldest };
}
