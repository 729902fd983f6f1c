/** Signed copies of recent messages, for re-uploading them to a node that has lost them. */
import type { MessageId, Time } from '../../model';
import { chunks } from '../base/lists';
import { DAY } from '../base/time';
import type { Database } from './database';
import type { SignedCopy } from './documents';
import { signedRow } from './rows';
import type { Write } from './schema';

/** How long after its signed time a node accepts the re-upload of a message. */
export const REUPLOAD_MS = 30 * DAY;

const PAGE = 100;

/** Stores a signed copy, or updates the HLC timestamp of an existing one. */
export async function putSigned({ tx, cipher }: Write, copy: SignedCopy): Promise<void> {
  const store = tx.objectStore('signed');
  const old = await store.get(cipher.tag('message', copy.wire.msg_id));
  await store.put(signedRow(cipher, { ...(old && cipher.open<SignedCopy>(old)), ...copy }));
}

/** Erases the copies of these messages, where there are any. */
export async function eraseSigned({ tx, cipher, stale }: Write, ids: readonly MessageId[]): Promise<void> {
  const store = tx.objectStore('signed');
  for (const id of ids) {
    const tag = await store.getKey(cipher.tag('message', id));
    if (tag === undefined) continue;
    await store.delete(tag);
    stale.add(cipher.slotOf(id));
  }
}

/** Erases the copies that were signed before a time. */
export async function expireSigned(db: Database, before: Time): Promise<void> {
  const range = IDBKeyRange.upperBound(before, true);
  if (!(await db.read(raw => raw.getKeyFromIndex('signed', 'ts', range)))) return;
  await db.write(async ({ tx, stale }) => {
    for await (const cursor of tx.objectStore('signed').index('ts').iterate(range)) {
      if (cursor.value.slot !== undefined) stale.add(cursor.value.slot);
      await cursor.delete();
    }
  });
}

/** The copies that were signed from a time on, in pages, the oldest first. */
export async function* signedSince(db: Database, from: Time): AsyncGenerator<SignedCopy[]> {
  const tags = await db.read(raw => raw.getAllKeysFromIndex('signed', 'ts', IDBKeyRange.lowerBound(from)));
  for (const some of chunks(tags, PAGE))
    yield await db.read(async (raw, cipher) => {
      const { store } = raw.transaction('signed');
      const rows = await Promise.all(some.map(tag => store.get(tag)));
      return rows.flatMap(row => (row ? cipher.open<SignedCopy>(row) : []));
    });
}

export function signedCopyOf(db: Database, id: MessageId): Promise<SignedCopy | undefined> {
  return db.read(async (raw, cipher) => {
    const row = await raw.get('signed', cipher.tag('message', id));
    return row && cipher.open<SignedCopy>(row);
  });
}
