/** Re-encrypts the files in the outbox for the user's new key, since a piece is bound to its author and its chat. */
import { type Address, Refusal } from '../../../model';
import { hex } from '../../base/bytes';
import { required, tolerate } from '../../base/errors';
import {
  type EncryptedFile,
  encryptedFiles,
  type FileContext,
  type FileItem,
  storedFileName,
} from '../../protocol/files/item';
import { ID_BYTES, idOfBytes, indexesOf, openPiece, pieceCount, sealPiece } from '../../protocol/files/pieces';
import { dialogId } from '../../protocol/records';
import type { Outgoing } from '../../store/documents';
import { deleteNamed, LIST } from '../../store/files';
import { filesToSend, isEncrypted, withFiles } from '../../store/messages/outgoing';
import type { Store } from '../../store/store';
import { StoredFiles } from '../files/stored-files';

/** Idempotent. The messages must be in their new chats already. */
export async function reencryptUnsentFiles(store: Store, from: Address, self: Address): Promise<void> {
  for (const { value: message } of await store.db.all('outgoing')) {
    if (!isEncrypted(message)) continue;
    const peer = store.tables.chat.at(message.chat).peek()?.peer;
    const old = { author: from, chat: peer ? dialogId(from, peer === self ? from : peer) : message.chat };
    // A full storage must not block the new session. The upload then fails, which the message shows.
    await reencrypt(store, message, old, { author: self, chat: message.chat }).catch(tolerate(store.env));
  }
}

async function reencrypt(store: Store, message: Outgoing, old: FileContext, next: FileContext): Promise<void> {
  const held = new StoredFiles(store);

  async function copy(item: EncryptedFile): Promise<EncryptedFile> {
    const [source, { size }] = [{ ...old, item, time: 0 }, item];
    const number = (await held.find(source)) && (await held.begin(message.id, next.chat, size));
    if (!number) return item;
    const key = hex(store.env.random(32));
    const list = new Uint8Array(ID_BYTES * pieceCount(size));
    for (const index of indexesOf(size)) {
      const stored = await held.get(source, index);
      const slice = stored && openPiece(item, old, index, stored);
      if (!slice) throw new Refusal({ code: 'file_lost' });
      const piece = sealPiece(key, next, index, slice);
      list.set(idOfBytes(piece), ID_BYTES * index);
      await held.append(number, index, piece);
    }
    const copied = { key, id: hex(idOfBytes(list)), size };
    await held.append(number, LIST, list, storedFileName(next, copied));
    return copied;
  }

  const originals = required(filesToSend(message), 'files');
  const files: FileItem[] = [];
  for (const file of originals)
    files.push({ ...file, ...(await copy(file)), ...(file.thumbnail && { thumbnail: await copy(file.thumbnail) }) });
  // Without the Web Locks API, several carry-overs can run at once. The first one to finish wins.
  const has = (one: Outgoing | undefined, [first]: readonly FileItem[]): boolean =>
    one !== undefined && required(filesToSend(one), 'files')[0]?.id === first?.id;
  const kept = await store.tables.outgoing.change(message.id, one =>
    one && has(one, originals) ? withFiles(one, files) : one,
  );
  const [unused, context] = has(kept, files) ? [originals, old] : [files, next];
  await store.db.write(async ({ tx }) => {
    for (const file of encryptedFiles(unused)) await deleteNamed(tx, storedFileName(context, file));
  });
}
