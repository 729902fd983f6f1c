/** The attachments of the chats' drafts. They are only in memory, and outlive the composer. */
import { effect, signal } from '@preact/signals';
import type { ChatId } from '../../../model';
import type { Attached } from './attached';

export interface InChat {
  readonly chat: ChatId;
  readonly one: Attached;
}

export const draftFiles = signal<readonly InChat[]>([]);
/** The sent attachments that are still being prepared. */
export const waitingFiles = signal<readonly InChat[]>([]);

export const inChat = (all: readonly InChat[], chat: ChatId): Attached[] =>
  all.flatMap(other => (other.chat === chat ? other.one : []));

// Closing the tab would lose the attachments, so warn first.
effect(() => {
  if (draftFiles.value.length + waitingFiles.value.length === 0) return undefined;
  const ask = (event: Event): void => event.preventDefault();
  addEventListener('beforeunload', ask);
  return () => removeEventListener('beforeunload', ask);
});

/** Removes attachments from their drafts, by default all, and cancels their compression. */
export function discardDraftFiles(files = draftFiles.peek().map(({ one }) => one)): void {
  for (const one of files) one.keepOriginal();
  draftFiles.value = draftFiles.peek().filter(({ one }) => !files.includes(one));
}
