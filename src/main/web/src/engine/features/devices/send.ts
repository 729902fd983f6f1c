import { Refusal, type Time } from '../../../model';
import { unhex } from '../../base/bytes';
import { SHARED } from '../../protocol/content';
import { identitiesOf } from '../../sync/e2ee/audiences';
import { selfKey } from '../../protocol/e2ee/chat-key';
import { announcedSecret } from '../../sync/e2ee/own-key';
import { seal } from '../../protocol/e2ee/sealed';
import { postMessage, signMessage } from '../../sync/post';
import { NOT_FOR_READING } from '../../sync/outbox';
import { dialogId } from '../../protocol/records';
import type { Session } from '../../sync/session';
import { encodeEntries, type Entry } from '../../protocol/shared-entries';

/**
 * Sends entries in one message to the user's own dialog, and returns its signed time. It needs no outbox: the entries
 * stay unsent until the node has answered, and sending them twice does no harm.
 */
export async function sendEntries(session: Session, entries: readonly Entry[]): Promise<Time> {
  const { env, self } = session;
  const secret = announcedSecret(session);
  if (!secret) throw new Refusal({ code: 'keys_unknown' });
  const chat = { id: dialogId(self, self), kind: 'dm', peer: self } as const;
  const content = { type: SHARED, text: '', control: encodeEntries(entries) };
  const control = seal(selfKey(unhex(secret)), { chat: chat.id, author: self }, content, env.random);
  const latest = Math.max(...entries.map(({ time }) => time));
  const signed = await signMessage(session, chat, { msg_type: NOT_FOR_READING, text: '', control }, latest);
  await postMessage(session, signed, { identities: identitiesOf(session, [self]) });
  return signed.write.ts;
}
