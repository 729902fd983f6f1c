/** Erases what the user has deleted of a chat. This module is loaded lazily. */
import { unbase64 } from '../bytes';
import { isDeleted, isHeld } from '../chat-state';
import { decodeFileItem } from '../content';
import type { Chat, Message } from './documents';
import type { Store } from './store';

const fileOf = ({ control, closed }: Message): string | undefined =>
  closed || !control ? undefined : decodeFileItem(unbase64(control))?.hash;

/** Each step can be repeated after a crash. Files go first, because only their messages lead to them. */
export async function erase(store: Store, chat: Chat): Promise<void> {
  const { db, tables } = store;
  const number = tables.chat.numberOf(chat.id)!;
  for (const hash of await filesOnlyIn(store, chat)) await db.deleteFile(hash);
  for await (const page of db.pagesBack(number))
    await db.deleteMessages(
      number,
      page.filter(message => isDeleted(chat, message)),
    );
  await tables.outgoing.changeAll(new Map(chat.deleting!.outgoing.map(id => [id, () => undefined])));
  await tables.chat.change(
    chat.id,
    old => old && { ...old, deleting: undefined, ...(old.unlisted && { asking: undefined, asked: undefined }) },
  );
}

/** The hashes of the stored files that belong to the deleted messages, and to no other message. */
async function filesOnlyIn({ db, tables }: Store, chat: Chat): Promise<Set<string>> {
  const outbox = tables.outgoing.ids.peek().map(id => tables.outgoing.at(id).peek()!);
  const named = outbox.filter(one => isHeld(chat, one)).map(({ file }) => file?.hash);
  for await (const page of db.pagesBack(tables.chat.numberOf(chat.id)!))
    named.push(...page.filter(message => isDeleted(chat, message)).map(fileOf));
  const files = new Set<string>();
  for (const hash of new Set(named)) if (hash && (await db.hasFile(hash))) files.add(hash);

  const keep = (hash: string | undefined): void => void (hash && files.delete(hash));
  outbox.filter(one => !isHeld(chat, one)).forEach(({ file }) => keep(file?.hash));
  for (const id of tables.chat.ids.peek()) {
    if (files.size === 0) break;
    for await (const page of db.pagesBack(tables.chat.numberOf(id)!))
      page
        .filter(message => id !== chat.id || !isDeleted(chat, message))
        .map(fileOf)
        .forEach(keep);
  }
  return files;
}
