import { signal } from '@preact/signals';
import type { ChatLink } from '../../chat-link';
import type { ChatId, Conversation, Parley } from '../../model';

/** The link to a chat that the user has tapped in a message. */
export const tappedChatLink = signal<ChatLink | undefined>(undefined);

/** Returns the chat that a link names, if this device has it. Reactive. */
export function findLinkedChat(parley: Parley, { target }: ChatLink): Conversation | undefined {
  const lists = [parley.conversations, parley.archived, parley.requests, parley.hidden];
  return lists.flatMap(list => list.value).find(({ id, peer }) => id === target || peer?.address === target);
}

let latest: { readonly chat: ChatId; readonly loaded: Promise<void> } | undefined;

/** Opens a chat and resolves when it has its messages. A chat that is open already stays where it is. */
export function openChat(parley: Parley, chat: ChatId): Promise<void> {
  if (latest?.chat !== chat) latest = { chat, loaded: parley.open(chat) };
  return latest.loaded;
}

export function closeChat(parley: Parley): void {
  latest = undefined;
  parley.close();
}
