import type { ChatId, Parley } from '../../model';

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
