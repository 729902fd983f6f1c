import { signal } from '@preact/signals';
import type { ChatId, Message } from '../../model';

/** The message that the user is replying to. */
export const replyTarget = signal<{ readonly chat: ChatId; readonly message: Message } | null>(null);
