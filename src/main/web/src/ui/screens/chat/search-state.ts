import { signal } from '@preact/signals';
import type { ChatId } from '../../../model';
import { closePanel, route } from '../../shared/route';
import { columns } from '../../shared/viewport';

/** The chat that shows its search. The search opens as soon as nothing covers that chat. */
export const searchedChat = signal<ChatId | null>(null);

/** Opens the search in a chat, and leaves the details if they cover it. */
export function searchIn(chat: ChatId): void {
  if (route.peek().at === 'details' && columns.peek() < 3) closePanel();
  searchedChat.value = chat;
}
