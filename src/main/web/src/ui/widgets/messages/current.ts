import type { Chat, Message } from '../../../model';

/**
 * Returns the current version of a message that a bar or a sheet holds; undefined if it was deleted or has disappeared.
 */
export function currentOf(chat: Chat, message: Message): Message | undefined {
  const shown = chat.messages.value.find(({ id }) => id === message.id);
  if (shown) return shown.content.type === 'deleted' ? undefined : shown;
  // A message outside the window may just have been scrolled away, so keep it unless it has a timer.
  return message.disappears === undefined ? message : undefined;
}
