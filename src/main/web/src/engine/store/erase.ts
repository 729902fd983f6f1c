/** Erases what the user has deleted of a chat. This module is loaded lazily. */
import type { Time } from '../../model';
import { required } from '../base/errors';
import { DELETE, TEXT } from '../protocol/content';
import type { ChatFacts } from '../protocol/conversation/chat-facts';
import { publishableUntil } from '../protocol/extensions';
import { isDeleted } from './chat-state';
import type { Chat, Message } from './documents';
import { repeatsText, tombstoneOf, viewOf } from './messages/stored';
import { eraseSigned, signedSince } from './signed';
import type { Store } from './store';

/**
 * Whether a message is an unfinished event of a group that the user stays in. It only leaves the timeline, since the group
 * may depend on this copy. Another device may have missed its changes, and waits for a publication instead.
 */
function isSpared(message: Message, chat: Chat, facts: ChatFacts, now: Time): boolean {
  const { digest, changes = [] } = message;
  const isCurrent = chat.deleting?.isLocal ?? changes.some(one => repeatsText(one) && !isDeleted(chat, one));
  if (!digest || !chat.role || !isCurrent) return false;
  const { content, responses } = viewOf(message, facts, now);
  return content?.type === TEXT && (publishableUntil(content, responses) ?? 0) > now;
}

/** Erases a chat's deleted messages. Each step is idempotent, so it can resume after a crash. */
export async function erase(store: Store, chat: Chat, facts: ChatFacts): Promise<void> {
  const { db, tables } = store;
  const number = tables.chat.requiredNumber(chat.id);
  await tables.outgoing.changeAll(
    new Map(required(chat.deleting, 'deletion').outgoing.map(id => [id, () => undefined])),
  );
  const events: Message[] = [];
  for await (const page of db.allPages(number))
    await db.withRows(number, async rows => {
      for (const message of page.filter(one => isDeleted(chat, one) && !isSpared(one, chat, facts, store.env.now()))) {
        if (await rows.get(message.id)) await rows.delete(message.id);
        if (message.digest) events.push(tombstoneOf(message, { hasDisappeared: true }));
        rows.shred(message.id);
        await rows.deleteFiles(chat.id, message);
      }
    });
  // The marker of the deletion does not hide these, so the caches must drop them.
  if (events.length > 0) store.publish({ chat: chat.id, added: [], changed: events, outdated: [] });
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
    const ids = copies.filter(wire => isDeleted(chat, wire)).map(({ msg_id }) => msg_id);
    if (ids.length > 0) await db.write(write => eraseSigned(write, ids));
  }
  await tables.chat.change(chat.id, old => old && { ...old, deleting: undefined });
}
