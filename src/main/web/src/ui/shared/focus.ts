/** Moves the keyboard focus between distant parts of the page. */
import { batch, signal } from '@preact/signals';
import type { TargetedKeyboardEvent } from 'preact';
import type { ChatId, MessageId } from '../../model';
import { hasMouse } from './viewport';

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

export const isComposerFocused = (): boolean => document.activeElement?.id === 'composer';

/** Focuses the search, and selects its words so that typing replaces them. */
export function focusSearch(): void {
  const field = document.querySelector<HTMLInputElement>('#search');
  field?.focus();
  field?.select();
}

export const focusListHeading = (): void => document.querySelector<HTMLElement>('.list h1')?.focus();

/** The message that a click or a jump has focused. `:focus-visible` cannot tell, since any key turns it on. */
let unselected: MessageId | undefined;

/** Notes that a message gets the focus without being selected by keyboard. */
export const markUnselected = (message: MessageId | undefined): void => void (unselected = message);

/** Selects a message by keyboard, so that letters act on it instead of going to the composer. */
export function selectMessage(row: HTMLElement | undefined): void {
  unselected = undefined;
  row?.focus();
}

/** Moves the focus from a message to the composer, or to the log if there is none. */
export function deselectMessage(): void {
  focusComposer();
  if (!isComposerFocused()) focusLog();
}

export const selectLastMessage = (): void =>
  selectMessage([...document.querySelectorAll<HTMLElement>('.log .message')].at(-1));

export function isInSelectedMessage(element: Element): boolean {
  const row = element.closest('.message');
  return !!row && row.id !== unselected;
}

/** Focuses an element, and scrolls it into view only for keyboard users. */
export function focus(element: HTMLElement | null | undefined): void {
  element?.focus({ preventScroll: true });
  if (element?.matches(':focus-visible')) element.scrollIntoView({ block: 'nearest' });
}

const isRendered = (element: Element): boolean => element.getClientRects().length > 0;

/** ↑ and ↓ move from the search field through the rows below it, and Enter in the field opens the first result. */
export function moveAmongRows(event: TargetedKeyboardEvent<HTMLElement>): void {
  if (event.altKey || event.ctrlKey || event.metaKey || event.isComposing) return;
  const target = event.target as HTMLElement;
  // On a phone, Enter only puts the keyboard away.
  if (event.key === 'Enter' && hasMouse && target.matches('[type=search]:not(:placeholder-shown)')) {
    event.preventDefault();
    return openFirstResult(event.currentTarget, target);
  }
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>('[type=search], .folder-row, .chat-row')];
  const at = stops.indexOf(target.closest('li')?.querySelector('button') ?? target);
  if (at < 0) return;
  event.preventDefault();
  focus(event.key === 'ArrowDown' ? stops.slice(at + 1).find(isRendered) : stops.slice(0, at).findLast(isRendered));
}

/** Enter is often faster than the search, so this waits for a result until the user types on or leaves the field. */
function openFirstResult(pane: HTMLElement, field: HTMLElement): void {
  const waiting = new AbortController();
  const results = new MutationObserver(open);
  results.observe(pane, { childList: true, subtree: true });
  waiting.signal.onabort = () => results.disconnect();
  for (const type of ['keydown', 'input', 'blur'])
    field.addEventListener(type, () => waiting.abort(), { signal: waiting.signal });
  open();

  function open(): void {
    const row = [...pane.querySelectorAll<HTMLElement>('.chat-row')].find(isRendered);
    if (!row) return;
    waiting.abort();
    focus(row);
    // Everybody in a group sees who joins it, so that takes a second Enter.
    if (!row.hasAttribute('data-joins')) row.click();
  }
}
