/**
 * The inventory of a chat has the sort position of each message that the node lists and this device has dealt with,
 * whether it has stored the message or not. It is what the device compares with the node.
 */
import { LAST, orderOf } from '../protocol/cursors';
import type { Database } from './database';
import type { Message } from './documents';
import type { Write } from './schema';

/** A batch of a chat's messages from the node, classified for the inventory. */
export interface Listing {
  readonly valid: readonly Pick<Message, 'id' | 'hlc' | 'author'>[];
  /** The sort positions of the messages that have failed the verification. */
  readonly invalid: readonly string[];
  /** The sort positions that are already in the inventory. */
  readonly known: ReadonlySet<string>;
  /** For a page of history: the range of sort positions in which the node has no other messages. */
  readonly range?: { readonly from: string; readonly before: string } | undefined;
}

const between = (chat: number, from: string, before: string): IDBKeyRange =>
  IDBKeyRange.bound([chat, from], [chat, before], false, true);

/** Returns the inventory's sort positions in the range `[from, before)`. */
export function inventoryOf(db: Database, chat: number, from: string, before: string): Promise<string[]> {
  return db.read(async raw =>
    (await raw.getAllKeys('inventory', between(chat, from, before))).map(([, order]) => order),
  );
}

/** Returns the given sort positions that are in the inventory. */
export function knownAmong(db: Database, chat: number, orders: readonly string[]): Promise<Set<string>> {
  return db.read(async raw => {
    const { store } = raw.transaction('inventory');
    const sorted = [...new Set(orders)].sort();
    const [first, last] = [sorted[0], sorted.at(-1)];
    if (first === undefined) return new Set();
    // One range query answers for a page of history. Only scattered positions need a query each.
    const inRange = await store.getAllKeys(IDBKeyRange.bound([chat, first], [chat, last]), sorted.length + 1);
    const keys =
      inRange.length <= sorted.length ? inRange : await Promise.all(sorted.map(order => store.getKey([chat, order])));
    const known = new Set(keys.map(key => key?.[1]));
    return new Set(sorted.filter(order => known.has(order)));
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

/** Forgets the messages that failed verification, since another node may have authentic versions. */
export function forgetInvalid(db: Database): Promise<void> {
  return db.write(async ({ tx }) => {
    const store = tx.objectStore('inventory');
    await Promise.all((await store.index('invalid').getAllKeys()).map(key => store.delete(key)));
  });
}

/** Forgets all other sort positions of a chat. */
export function retainInInventory(db: Database, chat: number, orders: ReadonlySet<string>): Promise<void> {
  return db.write(async ({ tx }) => {
    const store = tx.objectStore('inventory');
    const keys = await store.getAllKeys(between(chat, '', LAST));
    await Promise.all(keys.filter(([, order]) => !orders.has(order)).map(key => store.delete(key)));
  });
}
