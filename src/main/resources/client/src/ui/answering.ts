import { signal } from '@preact/signals';
import type { ChatId, Message } from '../model';

/** The message that the composer answers. */
export const answering = signal<{ readonly chat: ChatId; readonly message: Message } | null>(null);
