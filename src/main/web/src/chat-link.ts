/**
 * The link that opens a chat: `#chat=` and a chat's id or a user's address, and optionally `&message=` and a message's
 * id. Java builds it with `Recipient.link`.
 */
import { pageBase, scopedName } from './base-url';
import type { Address, ChatId, MessageId } from './model';

export interface ChatLink {
  readonly target: ChatId | Address;
  readonly message: MessageId | undefined;
}

const key = (): string => scopedName('parley-chat-link', pageBase());

export const linkToMessage = (chat: ChatId, message: MessageId): string =>
  `${pageBase().href}#chat=${chat}&message=${message}`;

/** Parses the fragment of a URL. */
export function chatLinkIn(fragment: string): ChatLink | undefined {
  const [, target, message] =
    /^#chat=([\da-f]{64}|0x[\da-f]{40})(?:&message=([\da-f]{64}))?$/.exec(fragment.toLowerCase()) ?? [];
  return target ? { target, message } : undefined;
}

/**
 * Moves the link in the URL to the session storage, where it outlasts a login, a sign-in or an unlock in this tab.
 * Returns whether there was one.
 */
export function keepChatLink(): boolean {
  if (!chatLinkIn(location.hash)) return false;
  sessionStorage.setItem(key(), location.hash);
  return true;
}

/** Returns the kept link, and forgets it. */
export function takeChatLink(): ChatLink | undefined {
  const fragment = sessionStorage.getItem(key());
  sessionStorage.removeItem(key());
  return chatLinkIn(fragment ?? '');
}
