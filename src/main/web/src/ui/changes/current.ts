import type { Chat, Message } from '../../model';

/** What has become of a message that a bar or a sheet holds: undefined if it was deleted or has disappeared. */
export function currentOf(chat: Chat, message: Message): Message | undefined {
  const shown = chat.messages.value.find(({ id }) => id === message.id);
  if (shown) return shown.content.type === 'deleted' ? undefined : shown;
  // The user may only have scrolled far away from it.
  return message.disappears === undefined ? message : undefined;
}
