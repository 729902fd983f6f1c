/**
 * Crypto-shredding for the rows that hold texts.
 *
 * A browser leaves deleted rows in its files for a long time. So each of these rows is encrypted with one of a fixed
 * number of keys, its slot. After an erasure the slot's key is rotated: its remaining rows are re-encrypted, and the
 * old key is destroyed. Whatever the browser has left behind is then unreadable.
 */
import { blake3 } from '@noble/hashes/blake3.js';
import { byteAt, fromUtf8, utf8 } from '../base/bytes';
import type { Random } from '../base/environment';
import type { DocumentType } from './documents';
import { decrypt, encrypt, type Vault } from './vault';

/** The number of row keys. More make an erasure cheaper, and the key file larger. */
const SLOTS = 1024;
const KEY_BYTES = 32;

/** The key slot that is reserved for the outbox. */
export const OUTBOX_SLOT = 0;

/** An encrypted row. One without a key slot is protected only by the vault. */
export interface Sealed {
  readonly slot?: number;
  readonly data: unknown;
}

/** Thrown if a row cannot be decrypted. Another tab may have rotated the row keys. */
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

  /** The key slot of a chat or a message. The hash is keyed, so that a sender cannot flood one slot. */
  slotOf(id: string): number {
    const hash = blake3(utf8(id), { key: this.key(SLOTS) });
    return 1 + (((byteAt(hash, 0) << 8) | byteAt(hash, 1)) % (SLOTS - 1));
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
