/** The files that earlier versions stored whole. No node serves them, so the budget leaves them alone. */
import type { Database } from '../../store/database';

/** The file with this SHA-256, if the device holds it. */
export function oldFile(database: Database, hash: string): Promise<Blob | undefined> {
  return database.read(async (db, cipher) => {
    const row = await db.getFromIndex('files', 'tag', cipher.tag('file', hash));
    return row && new Blob([cipher.openBytes(row) as BlobPart]);
  });
}

/** How many bytes they take, by the number of the chat. */
export function oldFileBytes(database: Database): Promise<Map<number, number>> {
  return database.read(async db => {
    const tx = db.transaction(['files', 'messages']);
    const bytes = new Map<number, number>();
    for await (const { value } of tx.objectStore('files')) {
      const [chat] = (await tx.objectStore('messages').index('file').getKey(value.tag)) ?? [];
      if (chat !== undefined) bytes.set(chat, (bytes.get(chat) ?? 0) + (value.data as Uint8Array).length);
    }
    return bytes;
  });
}

/** Deletes those that only messages of these chats have. A file that only the outbox has stays. */
export function deleteOldFiles(database: Database, isMeant: (chat: number) => boolean): Promise<void> {
  return database.write(async ({ tx, stale }) => {
    for await (const cursor of tx.objectStore('files')) {
      const messages = await tx.objectStore('messages').index('file').getAllKeys(cursor.value.tag);
      if (messages.length === 0 || !messages.every(([chat]) => isMeant(chat))) continue;
      stale.add(cursor.value.slot!);
      await cursor.delete();
    }
  });
}
