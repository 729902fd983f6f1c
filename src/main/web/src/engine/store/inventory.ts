/**
 * The inventory of a chat has the sort position of each message that the node lists and this device has dealt with,
 * whether it has stored the message or not. It is what the device compares with the node.
 */
import { orderOf } from '../protocol/cursors';
import type { Database } from './database';
import type { Message } from './documents';
import type { Write } from './schema';

/** What a node has sent of a chat. */
export interface Listing {
  readonly valid: readonly Pick<Message, 'id' | 'hlc' | 'author'>[];
  /** The sort positions of the messages that have failed the verification. */
  readonly invalid: readonly string[];
  /** Those of the messages that are in the inventory already. */
  readonly known: ReadonlySet<string>;
  /** Of a page: the node lists nothing else between these sort positions. */
  readonly range?: { readonly from: string; readonly before: string } | undefined;
}

const between = (chat: number, from: string, before: string): IDBKeyRange =>
  IDBKeyRange.bound([chat, from], [chat, before], false, true);

/** The positions from one on that are before another. */
export function inventoryOf(db: Database, chat: number, from: string, before: string): Promise<string[]> {
  return db.read(async raw =>
    (await raw.getAllKeys('inventory', between(chat, from, before))).map(([, order]) => order),
  );
}

/** Those of some positions that are in the inventory. */
export function knownAmong(db: Database, chat: number, orders: readonly string[]): Promise<Set<string>> {
  return db.read(async raw => {
    const { store } = raw.transaction('inventory');
    const sorted = [...new Set(orders)].sort();
    const ends = [sorted[0]!, sorted.at(-1)!];
    // Of a page that is new, the device has at most the preview. One request shows that for all between its ends.
    const isNew =
      sorted.length > 2 && !(await store.getKey(IDBKeyRange.bound([chat, ends[0]], [chat, ends[1]], true, true)));
    const keys = await Promise.all((isNew ? ends : sorted).map(order => store.getKey([chat, order])));
    return new Set(keys.flatMap(key => key?.[1] ?? []));
  });
}

export async function updateInventory({ tx }: Write, chat: number, { valid, invalid, known, range }: Listing) {
  const store = tx.objectStore('inventory');
  const old = range ? await store.getAllKeys(between(chat, range.from, range.before)) : [];
  await Promise.all([
    ...old.filter(([, order]) => !known.has(order)).map(key => store.delete(key)),
    ...invalid.map(order => store.put({ chat, order, invalid: 1 })),
    ...valid.map(message => store.put({ chat, order: orderOf(message) })),
  ]);
}

/** Another node may have the genuine versions of what has failed the verification. */
export function forgetInvalid(db: Database): Promise<void> {
  return db.write(async ({ tx }) => {
    const store = tx.objectStore('inventory');
    await Promise.all((await store.index('invalid').getAllKeys()).map(key => store.delete(key)));
  });
}
