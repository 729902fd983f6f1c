/** Deletes the pieces of files, in the transaction that deletes their message. */
import type { WriteTransaction } from './schema';

/** The reserved piece index under which a file's list of piece hashes is stored. */
export const LIST = -1;

export async function deleteStoredFiles(tx: WriteTransaction, number: number): Promise<void> {
  await tx.objectStore('pieces').delete(IDBKeyRange.bound([number, LIST], [number, Infinity]));
  await tx.objectStore('held').delete(number);
}

export async function deleteNamed(tx: WriteTransaction, name: string): Promise<void> {
  const number = await tx.objectStore('held').index('name').getKey(name);
  if (number !== undefined) await deleteStoredFiles(tx, number);
}

export async function deleteUnsent(tx: WriteTransaction, outgoing: string): Promise<void> {
  for (const number of await tx.objectStore('held').index('unsent').getAllKeys(outgoing))
    await deleteStoredFiles(tx, number);
}

/** Marks a message's files as sent, which makes them eligible for eviction. */
export async function markSent(tx: WriteTransaction, outgoing: string): Promise<void> {
  const held = tx.objectStore('held');
  for (const { unsent: _, ...file } of await held.index('unsent').getAll(outgoing)) await held.put(file);
}
