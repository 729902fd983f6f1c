/** Converts stored messages to the form that the page shows. */
import type { Attachment, Content, Message, Quote } from '../../model';
import { hex, unbase64 } from '../bytes';
import { MOVED } from '../chats';
import { attachmentIn } from '../content';
import { ASKS_FOR_KEYS, GIVES_KEYS } from '../e2ee/key-messages';
import type { People } from '../people';
import { timeOf } from '../records';
import type { Message as Stored } from '../store/documents';

type ContentFields = Pick<Stored, 'type' | 'text' | 'closed'> & {
  readonly control?: string;
  readonly file?: Attachment | undefined;
};

export function contentOf({ type, text, control, closed, file }: ContentFields, replyTo?: Quote): Content {
  if (closed) return { type: 'closed', reason: closed };
  if (type === MOVED && control && unbase64(control).length === 32)
    return { type: 'moved', to: hex(unbase64(control)) };
  if (type === ASKS_FOR_KEYS || type === GIVES_KEYS)
    return { type: 'keys', change: type === GIVES_KEYS ? 'gave' : 'asked' };
  const brings = file ?? (control ? attachmentIn(control) : undefined);
  // The content has a format that this version does not know.
  if (!text && !brings) return { type: 'closed', reason: 'newer_version' };
  return { type: 'text', text, ...(replyTo && { replyTo }), ...(brings && { file: brings }) };
}

/** The stable id of a message on this device, which does not change when it is sent. */
export const idOf = ({ id, local }: Stored): string => local ?? id;

/** Converts a message, without the fields that depend on its conversation. */
export const messageOf = (message: Stored, people: People, self: string, replyTo?: Quote): Message => ({
  id: idOf(message),
  author: people.at(message.author).value,
  own: message.author === self,
  time: timeOf(message.hlc),
  content: contentOf(message, replyTo),
  encrypted: message.encrypted,
});
