/** Fetches a quoted message. A quote names only an id, and the node lists messages only by time. */
import { type ChatId, type MessageId, Refusal, type Time } from '../../model';
import { hlcOf } from '../protocol/cursors';
import { timeOf } from '../protocol/records';
import type { Message } from '../store/documents';
import type { History } from '../sync/history';
import { isComplete, syncedFrom } from '../sync/history-state';
import { problemOf } from '../sync/node/problems';
import type { Session } from '../sync/session';

const PAGE = 200;
/** Bounds the search for a quote. A reply can reference any id, and one tap must not download a whole chat. */
const MAX_PAGES = 10;

/** Goes back page by page, so that the edits and deletes of the message are here before it is shown. */
export async function fetchQuoted(
  session: Session,
  history: History,
  chat: ChatId,
  id: MessageId,
  signal: AbortSignal,
  progress: (reached?: Time) => void,
): Promise<Message | 'gone' | 'further_back'> {
  const { env, db, tables } = session.store;
  const stored = () => tables.chat.peekRequired(chat);
  for (let pages = 0; ; pages++) {
    // Before the lookup, since the background sync may store the message and complete the chat at any time.
    const hasAll = isComplete(session, stored());
    const found = await db.message(tables.chat.requiredNumber(chat), id);
    if (found) return found;
    if (hasAll) return 'gone';
    if (pages === MAX_PAGES || signal.aborted) return 'further_back';
    const reached = pages > 0 && syncedFrom(session, stored());
    progress(reached ? timeOf(hlcOf(reached)) : undefined);
    await history.fetchEarlier(chat, PAGE).catch(e => Promise.reject(new Refusal(problemOf(env, e))));
  }
}
