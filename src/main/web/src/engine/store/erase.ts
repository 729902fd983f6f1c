/** Erases what the user has deleted of a chat. This module is loaded lazily. */
import { required } from '../base/errors';
import { DELETE } from '../protocol/content';
import { isCleared } from './chat-state';
import type { Chat } from './documents';
import { eraseSigned, signedSince } from './signed';
import type { Store } from './store';

/** Erases a chat's deleted messages. Each step is idempotent, so it can resume after a crash. */
export async function erase({ db, tables }: Store, chat: Chat): Promise<void> {
  const number = tables.chat.requiredNumber(chat.id);
  await tables.outgoing.changeAll(
    new Map(required(chat.deleting, 'deletion').outgoing.map(id => [id, () => undefined])),
  );
  for await (const page of db.allPages(number))
    await db.withRows(number, async rows => {
      for (const message of page.filter(one => isCleared(chat, one))) {
        if (await rows.get(message.id)) await rows.delete(message.id);
        rows.shred(message.id);
        await rows.deleteFiles(chat.id, message);
      }
    });
  await db.withRows(number, async rows => {
    for (const { target, changes, storedAs } of await rows.allWaiting()) {
      const deletes = changes.filter(({ content }) => content.type === DELETE);
      if (deletes.length === changes.length) continue;
      await rows.putWaiting({ target, changes: deletes, storedAs });
      rows.shred(target);
    }
  });
  for await (const page of signedSince(db, 0)) {
    // The signed copies of deletes and key grants contain no text, so they can stay.
    const copies = page.map(({ wire }) => wire).filter(wire => wire.chat_id === chat.id && !wire.erases && !wire.to);
    const ids = copies.filter(wire => isCleared(chat, wire)).map(({ msg_id }) => msg_id);
    if (ids.length > 0) await db.write(write => eraseSigned(write, ids));
  }
  await tables.chat.change(chat.id, old => old && { ...old, deleting: undefined });
}
