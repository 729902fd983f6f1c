import { Refusal, type Time } from '../../model';
import { base64 } from '../bytes';
import { SHARED } from '../content';
import { pairKey, pairSource, seal } from '../e2ee/sealed';
import { NOT_FOR_READING } from '../outbox';
import { dialogId, messageContent, pathOf } from '../records';
import type { Session } from '../session';
import { encodeEntries, type Entry } from './entries';
import { announcedKey } from './own-keys';

/**
 * Sends entries in one message to the user's own dialog, and returns its signed time. It needs no outbox: the entries
 * stay unsent until the node has answered, and sending them twice does no harm.
 */
export async function sendEntries(session: Session, entries: readonly Entry[]): Promise<Time> {
  const { api, self } = session;
  const own = announcedKey(session);
  if (!own) throw new Refusal({ code: 'keys_unknown' });
  const chat = { id: dialogId(self, self), kind: 'dm', peer: self } as const;
  const context = { chat: chat.id, author: self, dialog: true };
  const content = { type: SHARED, text: '', control: encodeEntries(entries) };
  const key = pairKey(own, own.public, own.public, context);
  const control = seal(key, pairSource(own.public, own.public), context, content, session.env.random);
  const message = { msg_type: NOT_FOR_READING, text: '' };
  const write = await api.prepare(
    'POST',
    `${pathOf(chat)}/messages`,
    { ...message, control: base64(control) },
    'message',
    messageContent({ ...message, control, chat_id: chat.id, kind: chat.kind, peer: self }),
    Math.max(...entries.map(({ time }) => time)),
  );
  await api.write(write);
  return write.ts;
}
