/**
 * Remembers the records that this device has failed to process, because of a defect. They are not in the inventory, so
 * the next sync round fetches them again.
 */
import type { ChatId } from '../../model';
import { withRecheck } from '../store/chat-state';
import type { Chat } from '../store/documents';
import { roundOf } from './history-state';
import type { Session } from './session';

/** How many ids a chat's document keeps. Earlier ones are still tried again. */
const MAX_IDS = 200;

/** The ids of a chat's records that have failed in the current sync round. */
export const unprocessedIn = (session: Session, chat: Chat): readonly string[] =>
  chat.unprocessed?.round === roundOf(session, chat) ? chat.unprocessed.ids : [];

export async function noteUnprocessed(session: Session, id: ChatId, failed: readonly string[]): Promise<void> {
  if (failed.length === 0) return;
  await session.store.tables.chat.change(id, old => {
    if (!old) return old;
    const ids = [...new Set([...unprocessedIn(session, old), ...failed])].slice(-MAX_IDS);
    return { ...old, unprocessed: { round: roundOf(session, old), ids } };
  });
}

/** Starts a new sync round for each chat with such records, since an update of the web client may have fixed the defect. */
export async function retryUnprocessed(session: Session): Promise<void> {
  const { chat } = session.store.tables;
  for (const { id } of chat.peekAll().filter(one => unprocessedIn(session, one).length > 0))
    await chat.change(id, old => old && withRecheck(old));
}
