import { signal } from '@preact/signals';
import type { ChatId, Message, MessageId, Parley } from '../../../model';

export const replyTarget = signal<{ readonly chat: ChatId; readonly message: Message } | null>(null);

/** Clears the reply target if its text was edited or removed, unless the open chat has the new text. */
export function dropOutdatedTarget({ opened }: Parley, outdated: readonly MessageId[]): void {
  const id = replyTarget.peek()?.message.id;
  if (!id || !outdated.includes(id)) return;
  const current = opened
    .peek()
    ?.messages.peek()
    .find(message => message.id === id);
  if (current?.content.type !== 'text') replyTarget.value = null;
}
