/**
 * Encrypts the rows that hold texts, so that they can really be erased.
 *
 * A browser leaves deleted rows in its files for a long time. So each of these rows is encrypted with one of a fixed
 * number of keys, its slot. After an erasure the slot gets a new key, its remaining rows are encrypted again, and the
 * old key is destroyed. What the browser has left behind is then unreadable.
 */
import { blake3 } from '@noble/hashes/blake3.js';
import { fromUtf8, utf8 } from '../base/bytes';
import type { Random } from '../base/environment';
import type { DocumentType } from './documents';
import { decrypt, encrypt, type Vault } from './vault';

/** More slots make an erasure cheaper, and the stored keys larger. */
const SLOTS = 1024;
const KEY_BYTES = 32;

/** All of the outbox has this slot, and nothing else has. */
export const OUTBOX_SLOT = 0;

/** A row without a slot is protected by the vault alone. */
export interface Sealed {
  readonly slot?: number;
  readonly data: unknown;
}

/** A row does not open with these keys. Another tab may have renewed them. */
export class WrongRowKey extends Error {}

export class RowCipher {
  /** @param keys one for each slot, and one more that assigns the slots */
  constructor(
    private readonly random: Random,
    readonly vault: Vault,
    readonly keys: Uint8Array = random((SLOTS + 1) * KEY_BYTES),
  ) {}

  private key(index: number): Uint8Array {
    return this.keys.subarray(index * KEY_BYTES, (index + 1) * KEY_BYTES);
  }

  withNewKey(slot: number): RowCipher {
    const keys = this.keys.slice();
    keys.set(this.random(KEY_BYTES), slot * KEY_BYTES);
    return new RowCipher(this.random, this.vault, keys);
  }

  /** The index key of a row. */
  tag(type: DocumentType | 'message' | 'changes', id: string): string {
    return this.vault.tag(`${type} ${id}`);
  }

  /** The slot of a chat or a message. The hash has a key, so that a sender cannot crowd one slot. */
  slotOf(id: string): number {
    const hash = blake3(utf8(id), { key: this.key(SLOTS) });
    return 1 + (((hash[0]! << 8) | hash[1]!) % (SLOTS - 1));
  }

  seal(slot: number, value: unknown): Sealed {
    return this.sealBytes(slot, utf8(JSON.stringify(value)));
  }

  open<T>(row: Sealed): T {
    return row.slot === undefined ? (this.vault.open(row.data) as T) : JSON.parse(fromUtf8(this.openBytes(row)));
  }

  sealBytes(slot: number, bytes: Uint8Array): Sealed {
    return { slot, data: encrypt(this.key(slot), bytes, this.random) };
  }

  openBytes({ slot, data }: Sealed): Uint8Array {
    if (slot === undefined) return this.vault.openBytes(data as Uint8Array);
    try {
      return decrypt(this.key(slot), data as Uint8Array);
    } catch {
      throw new WrongRowKey();
    }
  }
}
