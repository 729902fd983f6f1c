/** Cancels a message whose files are being uploaded, and returns its caption to the composer. */
import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { Chat, ChatId, Message, Written } from '../../../model';
import { focusLog } from '../../shared/focus';
import { writtenOf } from '../text/written';

/** The captions that wait for the composers of their chats. */
const captions = signal<readonly { readonly chat: ChatId; readonly written: Written }[]>([]);

export function returnCaption(chat: ChatId, written: Written): void {
  if (written.text) captions.value = [...captions.peek(), { chat, written }];
}

/** Deletes an unsent message, and keeps the focus in the chat when the button that has it disappears. */
export function discard(chat: Chat, { id }: Message): Promise<boolean> {
  focusLog();
  return chat.discard(id);
}

export async function cancelUpload(chat: Chat, message: Message): Promise<void> {
  const { content } = message;
  // The user has not typed the text of a forwarded message.
  if ((await discard(chat, message)) && content.type === 'text' && !content.forwarded)
    returnCaption(chat.id, writtenOf(content));
}

/** Calls `putBack` once with the captions of the uploads that were cancelled in this chat. */
export function useCancelledCaptions(chat: ChatId, putBack: (texts: readonly Written[]) => void): void {
  useEffect(() => {
    const own = captions.peek().filter(one => one.chat === chat);
    if (own.length === 0) return;
    captions.value = captions.peek().filter(one => one.chat !== chat);
    putBack(own.map(({ written }) => written));
  }, [captions.value]);
}
