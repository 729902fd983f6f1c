/** Moves the keyboard focus between distant parts of the page. */
import { batch, signal } from '@preact/signals';
import type { ChatId, MessageId } from '../../model';

/** The message to focus as soon as it is rendered. */
export const messageToFocus = signal<MessageId>('');

/** The search result that the user has chosen. Its words stay marked until the chat is closed. */
export const chosenHit = signal<Hit | null>(null);

interface Hit {
  readonly chat: ChatId;
  readonly message: MessageId;
  readonly words: string;
}

export function focusHit(hit: Hit): void {
  batch(() => {
    chosenHit.value = hit;
    messageToFocus.value = hit.message;
  });
}

export const focusComposer = (): void => document.getElementById('composer')?.focus();

export const focusSearch = (): void => document.getElementById('search')?.focus();

export function focusLastMessage(): void {
  [...document.querySelectorAll<HTMLElement>('.log .message')].at(-1)?.focus();
}
