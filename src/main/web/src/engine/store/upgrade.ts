/** Converts what an earlier version has stored. It had no search index, and perhaps no inventory and no signatures. */
import type { Address } from '../../model';
import { isShown, isUnread } from './chat-state';
import { changeDocument } from './database';
import type { Chat, Message } from './documents';
import { Rows } from './rows';
import type { Write } from './schema';
import type { Store } from './store';

/** The device then fetches everything again that the nodes have, and keeps what they no longer have. */
export async function upgradeRows(store: Store): Promise<void> {
  await store.db.write(async write => {
    const { tx, cipher } = write;
    // Another tab may have done it.
    if (!(await tx.objectStore('upgrades').get('messages'))) return;
    for (const row of await tx.objectStore('documents').getAll()) {
      const [id] = cipher.open<[string]>(row);
      if (row.type === 'node') await changeDocument(write, 'node', id, () => undefined);
      if (row.type === 'group') await changeDocument(write, 'group', id, old => ({ ...old!, cursor: '' }));
      if (row.type === 'chat') await upgradeChat(write, row.number!, store.tables.account.at('me').peek()!.address);
    }
    await tx.objectStore('upgrades').delete('messages');
  });
  await store.load();
}

/** Gives the messages their longer sort positions, and their entries in the search index. */
async function upgradeChat(write: Write, number: number, self: Address): Promise<void> {
  const rows = new Rows(write, number);
  const stored = write.tx.objectStore('messages');
  let chat: Chat = { ...(await rows.chat()), unread: 0 };
  for (const key of await stored.getAllKeys(IDBKeyRange.bound([number], [number, []]))) {
    const row = (await stored.get(key))!;
    const message = write.cipher.open<Message>(row);
    await rows.get(message.id);
    await rows.put(message, row.due);
    const unread = chat.unread + Number(isShown(message) && isUnread(chat, message, self));
    chat = { ...chat, unread, oldest: chat.oldest ?? message.hlc };
  }
  await rows.putChat(chat);
}
