/** Moves the keyboard focus between distant parts of the page. */
import { batch, signal } from '@preact/signals';
import type { TargetedKeyboardEvent } from 'preact';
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

export const focusLog = (): void => document.querySelector<HTMLElement>('.log')?.focus();

export const focusSearch = (): void => document.getElementById('search')?.focus();

export const focusListHeading = (): void => document.querySelector<HTMLElement>('.list h1')?.focus();

export function focusLastMessage(): void {
  [...document.querySelectorAll<HTMLElement>('.log .message')].at(-1)?.focus();
}

/** Focuses an element, and scrolls it into view only for keyboard users. */
export function focus(element: HTMLElement | null | undefined): void {
  element?.focus({ preventScroll: true });
  if (element?.matches(':focus-visible')) element.scrollIntoView({ block: 'nearest' });
}

/** ↑ and ↓ move from the search field through the rows below it. */
export function moveAmongRows(event: TargetedKeyboardEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step || event.altKey || event.ctrlKey || event.metaKey || event.isComposing) return;
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>('[type=search], .folder-row, .chat-row')];
  const target = event.target as HTMLElement;
  const at = stops.indexOf(target.closest('li')?.querySelector('button') ?? target);
  if (at < 0) return;
  event.preventDefault();
  focus(stops[at + step]);
}
