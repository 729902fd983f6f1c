/**
 * A hosted page whose URL ends in `#view=` and a chat's id or a user's address shows only that chat. Java builds such a
 * URL with `ChatHost.view`. The chat stays in the URL, since all frames of a tab share one session storage.
 */
import { signal } from '@preact/signals';
import type { ChatId } from '../../model';

const PREFIX = '#view=';

export const isHosted = globalThis.document?.documentElement.hasAttribute('data-hosted') ?? false;

const namesSingleChat = (): boolean => isHosted && location.hash.startsWith(PREFIX);

export const isSingleChat = namesSingleChat();

// A page shows a single chat, or the whole client, for as long as it lives.
if (isHosted)
  addEventListener('hashchange', event => {
    if (!isSingleChat && !namesSingleChat()) return;
    // The other listeners would remove the fragment.
    event.stopImmediatePropagation();
    location.reload();
  });

/** The view's fragment as that of a link to its chat. */
export const singleChatFragment = (): string => location.hash.replace(PREFIX, '#chat=');

/** The chat of the view, once the device has it. */
export const singleChat = signal<ChatId | undefined>(undefined);

/** Whether the page may show anything of a chat. */
export const showsChat = (chat: ChatId): boolean => !isSingleChat || chat === singleChat.value;
