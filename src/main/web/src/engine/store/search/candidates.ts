/** Reads the search index. This module is loaded lazily. */
import { LAST } from '../../protocol/cursors';
import type { Database } from '../database';
import type { Message } from '../documents';
import { eachFilter, orderAt } from './blocks';
import { hasAll, hashesOf } from './filter';

/** A search condition in disjunctive normal form: a message must contain all fragments of at least one alternative. */
export type Condition = readonly (readonly string[])[];

/** How many index blocks are decrypted before yielding to the event loop. */
const BLOCKS_AT_ONCE = 64;

/**
 * Yields the sort positions of a chat's matching messages, including false positives, in pages from oldest to newest.
 */
export async function* candidatesIn(db: Database, chat: number, conditions: readonly Condition[]) {
  const hashed = conditions.map(alternatives => alternatives.map(fragments => fragments.flatMap(hashesOf)));
  for (let after: string | undefined = ''; after !== undefined;) {
    const range: IDBKeyRange = IDBKeyRange.bound([chat, after], [chat, LAST], true);
    const page = await db.read(async (raw, cipher) => {
      const blocks = await raw.getAll('search', range, BLOCKS_AT_ONCE);
      const orders: string[] = [];
      for (const bytes of blocks.map(block => cipher.openBytes(block)))
        eachFilter(bytes, (start, length) => {
          if (hashed.every(alternatives => alternatives.some(hashes => hasAll(bytes, start, length, hashes))))
            orders.push(orderAt(bytes, start));
        });
      return { orders, last: blocks[BLOCKS_AT_ONCE - 1]?.last };
    });
    yield page.orders;
    after = page.last;
  }
}

/** The messages at some sort positions, without those that have gone meanwhile. */
export function messagesAt(db: Database, chat: number, orders: readonly string[]): Promise<Message[]> {
  return db.read(async (raw, cipher) => {
    const { store } = raw.transaction('messages');
    const rows = await Promise.all(orders.map(order => store.get([chat, order])));
    return rows.flatMap(row => (row ? cipher.open<Message>(row) : []));
  });
}
