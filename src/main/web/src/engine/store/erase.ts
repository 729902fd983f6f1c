/** Erases what the user has deleted of a chat. This module is loaded lazily. */
import { isDeleted } from './chat-state';
import { DELETE } from '../protocol/content';
import type { Chat } from './documents';
import type { Store } from './store';

/** Each step can be repeated after a crash. */
export async function erase(store: Store, chat: Chat): Promise<void> {
  const { db, tables } = store;
  const number = tables.chat.numberOf(chat.id)!;
  await tables.outgoing.changeAll(new Map(chat.deleting!.outgoing.map(id => [id, () => undefined])));
  for await (const page of db.allPages(number))
    await db.withRows(number, async rows => {
      for (const message of page.filter(one => isDeleted(chat, one))) {
        if (await rows.get(message.id)) await rows.delete(message.id);
        rows.shred(message.id);
        await rows.deleteFiles(chat.id, message);
      }
    });
  await db.withRows(number, async rows => {
    for (const { target, changes } of await rows.allWaiting()) {
      const deletes = changes.filter(({ content }) => content.type === DELETE);
      if (deletes.length === changes.length) continue;
      await rows.putWaiting({ target, changes: deletes });
      rows.shred(target);
    }
  });
  await tables.chat.change(chat.id, old => old && { ...old, deleting: undefined });
}
