/** The link that opens a chat: `#chat=` and a group's id or a user's address. Java builds it with `Recipient.link`. */
import { pageBase, scopedName } from './base-url';

const key = (): string => scopedName('parley-chat-link', pageBase());

/**
 * Moves the link in the URL to the session storage, where it outlasts a login, a sign-in or an unlock in this tab.
 * Returns whether there was one.
 */
export function keepChatLink(): boolean {
  const target = /^#chat=([\da-f]{64}|0x[\da-f]{40})$/.exec(location.hash.toLowerCase())?.[1];
  if (target) sessionStorage.setItem(key(), target);
  return target !== undefined;
}

/** Returns the group's id or the user's address of the kept link, and forgets it. */
export function takeChatLink(): string | null {
  const target = sessionStorage.getItem(key());
  sessionStorage.removeItem(key());
  return target;
}
