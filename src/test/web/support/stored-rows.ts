/** What somebody can read who gets a browser's files, in which deleted rows stay for a long time. */
import { hex } from 'engine/base/bytes';
import type { Database } from 'engine/store/database';
import type { Sealed } from 'engine/store/row-cipher';

/** The search index is left out, since it has only hashes. */
const STORES = ['documents', 'messages', 'changes', 'signed'] as const;
const NONCE_BYTES = 12;

export class StoredRows {
  /** The encrypted rows of all earlier calls, by their nonces. */
  private readonly remnants = new Map<string, Sealed>();

  /** Returns the JSON of each row that the current keys decrypt, also of those that only an earlier call has seen. */
  readable(db: Database): Promise<string[]> {
    return db.read(async (raw, cipher) => {
      const rows: Sealed[] = (await Promise.all(STORES.map(store => raw.getAll(store)))).flat();
      const values = rows.filter(({ slot }) => slot === undefined).map(row => cipher.open(row));
      for (const row of rows.filter(({ slot }) => slot !== undefined))
        this.remnants.set(hex((row.data as Uint8Array).subarray(0, NONCE_BYTES)), row);
      for (const [nonce, row] of this.remnants) {
        try {
          values.push(cipher.open(row));
        } catch (error) {
          if (rows.includes(row)) throw error;
          this.remnants.delete(nonce);
        }
      }
      return values.map(value => JSON.stringify(value));
    });
  }
}
