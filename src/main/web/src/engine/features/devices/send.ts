import { Refusal, type Time } from '../../../model';
import { unhex } from '../../base/bytes';
import { NOT_FOR_READING, SHARED } from '../../protocol/content';
import { selfKey } from '../../protocol/e2ee/chat-key';
import { seal } from '../../protocol/e2ee/sealed';
import { dialogId } from '../../protocol/records';
import { encodeEntries, type Entry } from '../../protocol/shared-entries';
import { identitiesOf } from '../../sync/e2ee/audiences';
import { announcedSecret } from '../../sync/e2ee/own-key';
import { postUnshown } from '../../sync/post';
import type { Session } from '../../sync/session';

/**
 * Sends entries in one message to the user's own dialog, and returns its signed time. It bypasses the outbox: entries
 * stay marked as unsent until the node responds, and resending is idempotent.
 */
export async function sendEntries(session: Session, entries: readonly Entry[]): Promise<Time> {
  const { env, self } = session;
  const secret = announcedSecret(session);
  if (!secret) throw new Refusal({ code: 'keys_unknown' });
  const chat = { id: dialogId(self, self), kind: 'dm', peer: self } as const;
  const content = { type: SHARED, text: '', control: encodeEntries(entries) };
  const control = seal(selfKey(unhex(secret)), { chat: chat.id, author: self }, content, env.random);
  const latest = Math.max(...entries.map(({ time }) => time));
  const options = { replacedTs: latest, conditions: { identities: identitiesOf(session, [self]) } };
  return (await postUnshown(session, chat, { msg_type: NOT_FOR_READING, text: '', control }, options)).ts;
}
