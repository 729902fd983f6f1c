/** Moves the keyboard focus between distant parts of the page. */
import { signal } from '@preact/signals';
import type { MessageId } from '../../model';

/** The message to focus as soon as it is rendered. */
export const messageToFocus = signal<MessageId>('');

export const focusComposer = (): void => document.getElementById('composer')?.focus();

export const focusSearch = (): void => document.getElementById('search')?.focus();

export function focusLastMessage(): void {
  [...document.querySelectorAll<HTMLElement>('.log .message')].at(-1)?.focus();
}
