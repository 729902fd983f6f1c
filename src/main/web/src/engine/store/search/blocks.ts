/**
 * The search index: the filters of a chat's messages, in blocks that are encrypted as rows are. One block is much
 * cheaper to read than its rows. It is a list of `order[18] u16 n filter[n]`, where `order` is the sort position read
 * as hex, with an f for its dash.
 *
 * A block has the filters after the block before it, up to its own `last` position. `Rows` notes each row that it writes
 * or deletes, and the same transaction ends with `writeIndex`, so the index is never ahead of the rows or behind them.
 *
 * A filter that is removed or replaced makes the slot of its block stale. A block never spans two periods, and those of
 * one period share a slot. So the new key also covers the old versions of a block that was split since.
 */
import { byteAt, hex, unhex } from '../../base/bytes';
import { required } from '../../base/errors';
import { chunks } from '../../base/lists';
import { LAST } from '../../protocol/cursors';
import type { RowCipher } from '../row-cipher';
import type { StoredBlock, Write } from '../schema';

/** The sort position of a message, and its Bloom filter. */
export type Entry = readonly [order: string, filter: string];

/** The most entries in an index block. A larger one is split. */
const BLOCK_SIZE = 256;
const ORDER_BYTES = 18;

/** The period of an index block: the first digits of a sort position, which change about twice a year. */
const periodOf = (order: string): string => order.slice(0, 4);

export const blockRow = (cipher: RowCipher, chat: number, last: string, bytes: Uint8Array): StoredBlock => ({
  chat,
  last,
  ...cipher.sealBytes(cipher.slotOf(`${chat} ${periodOf(last)}`), bytes),
});

const encode = (entries: readonly Entry[]): Uint8Array =>
  unhex(
    entries
      .map(([order, filter]) => order.replace('-', 'f') + (filter.length / 2).toString(16).padStart(4, '0') + filter)
      .join(''),
  );

/** Calls `visit` with the offset and length of each Bloom filter in a decrypted block. */
export function eachFilter(bytes: Uint8Array, visit: (start: number, length: number) => void): void {
  for (let start = ORDER_BYTES + 2, length; start < bytes.length; start += length + ORDER_BYTES + 2) {
    length = (byteAt(bytes, start - 2) << 8) | byteAt(bytes, start - 1);
    visit(start, length);
  }
}

/** The sort position that belongs to the filter at `start`. */
export const orderAt = (bytes: Uint8Array, start: number): string =>
  hex(bytes.subarray(start - 2 - ORDER_BYTES, start - 2)).replace('f', '-');

export function entriesOf(cipher: RowCipher, block: StoredBlock): Entry[] {
  const bytes = cipher.openBytes(block);
  const entries: Entry[] = [];
  eachFilter(bytes, (start, length) =>
    entries.push([orderAt(bytes, start), hex(bytes.subarray(start, start + length))]),
  );
  return entries;
}

export async function writeIndex({ tx, cipher, stale, filters }: Write): Promise<void> {
  const store = tx.objectStore('search');
  for (const [chat, incoming] of filters) {
    const orders = [...incoming.keys()].sort();
    for (let at = 0; at < orders.length;) {
      const end = periodOf(required(orders[at], 'order')) + LAST;
      const block = await store.get(IDBKeyRange.bound([chat, orders[at]], [chat, end]));
      const last = block?.last ?? end;
      const entries = new Map(block && entriesOf(cipher, block));
      let hasChanged = false;
      for (let order; (order = orders[at]) !== undefined && order <= last; at++) {
        const [old = '', filter] = [entries.get(order), required(incoming.get(order), 'filter')];
        if (filter === old) continue;
        if (old) stale.add(required(block?.slot, 'slot'));
        entries.set(order, filter);
        hasChanged = true;
      }
      if (!hasChanged) continue;
      const all = [...entries].filter(([, filter]) => filter).sort(([a], [b]) => (a < b ? -1 : 1));
      if (all.length === 0) await store.delete([chat, last]);
      else
        for (const part of chunks(all, Math.ceil(all.length / Math.ceil(all.length / BLOCK_SIZE))))
          await store.put(
            blockRow(cipher, chat, part.at(-1) === all.at(-1) ? last : required(part.at(-1), 'entry')[0], encode(part)),
          );
    }
  }
}
