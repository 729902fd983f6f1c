/**
 * The migration from 1.0.0-rc.3, which built rows from the unverified claims in messages of type 23. Such a row would
 * now pass for a signed text, so this runs before anything is shown. It is idempotent, and loaded lazily.
 */
import { OBSOLETE } from '../protocol/content';
import { isCleared } from './chat-state';
import type { Change, Chat, Message } from './documents';
import type { Rows } from './rows';
import type { Store } from './store';

/** Makes the eraser review a row at once, and work out its due time again. */
const DUE_NOW = 0;

const isObsolete = ({ type }: { readonly type: number }): boolean => type === OBSOLETE;
const withoutObsolete = (changes: readonly Change[]): Change[] => changes.filter(one => !isObsolete(one));
const isUnsigned = (message: Message): boolean => 'publication' in message;

/** Whether a row is an event that was kept when the user deleted its chat. */
const isSpared = (chat: Chat, message: Message): boolean =>
  'digest' in message && !chat.deleting && isCleared(chat, message);

export async function dropPublications({ db, tables }: Store): Promise<void> {
  const unsent = tables.outgoing.peekAll().filter(({ content }) => isObsolete(content));
  await tables.outgoing.changeAll(new Map(unsent.map(({ id }) => [id, () => undefined])));
  for (const chat of tables.chat.peekAll()) {
    const number = tables.chat.requiredNumber(chat.id);
    const mustGo = (one: Message): boolean => isUnsigned(one) || isSpared(chat, one);
    for await (const page of db.allPages(number)) {
      const affected = page.filter(one => mustGo(one) || one.changes?.some(isObsolete));
      if (affected.length > 0) await db.withRows(number, rows => cleanMessages(rows, affected, mustGo));
    }
    await db.withRows(number, cleanWaitingChanges);
  }
}

async function cleanMessages(
  rows: Rows,
  messages: readonly Message[],
  mustGo: (one: Message) => boolean,
): Promise<void> {
  for (const { id } of messages) {
    const message = await rows.get(id);
    if (!message) continue;
    if (mustGo(message)) await rows.delete(id);
    else await rows.put({ ...message, changes: withoutObsolete(message.changes ?? []) }, DUE_NOW);
    rows.shred(id);
  }
}

async function cleanWaitingChanges(rows: Rows): Promise<void> {
  for (const waiting of await rows.allWaiting()) {
    if (!waiting.changes.some(isObsolete)) continue;
    await rows.putWaiting({ ...waiting, changes: withoutObsolete(waiting.changes) }, DUE_NOW);
    rows.shred(waiting.target);
  }
}
