import type { Chat, MessageId } from '../../../model';
import { messageToFocus } from '../../shared/focus';
import { route, startOver } from '../../shared/route';
import { columns } from '../../shared/viewport';

/** Runs `action` when the details no longer cover the chat, which cannot take the focus before. */
export function inChat({ id }: Chat, action: () => void): void {
  if (route.peek().at !== 'details' || columns.peek() === 3) return action();
  startOver({ at: 'chat', chat: id });
  requestAnimationFrame(action);
}

export function showInChat(chat: Chat, message: MessageId): void {
  inChat(chat, () => void chat.show(message).then(() => (messageToFocus.value = message)));
}
