/** Builds the terms of an admin's purge ops. */
import type { Address, MessageId } from '../../../model';
import type { Purge } from '../../../network';
import { concat, unhex } from '../../base/bytes';
import { required } from '../../base/errors';
import { filesOf } from '../../protocol/content';
import { LAST } from '../../protocol/cursors';
import { encryptedFiles } from '../../protocol/files/item';
import { filePurgeId } from '../../protocol/records';
import { MAX_TERMS_BYTES, type Term, type TermValues, writeTerms } from '../../protocol/terms';
import { isAddress, isHash, require } from '../../protocol/wire';
import { authorsRecordsOf } from '../../store/messages/stored';
import type { Session } from '../../sync/session';
import { unusedGroupsOf } from '../network/unused-groups';

/** The room for ids in an op that has the headers of all three lists. */
const MAX_ID_BYTES = MAX_TERMS_BYTES - 3 * 3;
/** How many of a group's newest messages are searched for postdated ones. */
const MAX_SEARCHED = 200;

/** Returns the ids of a message, and of its other attempts, edits and files that this device knows. */
async function recordsOf(session: Session, id: MessageId): Promise<string[]> {
  const stored = await session.store.db.anyMessage(id);
  if (!stored) return [id];
  const files = encryptedFiles(filesOf(stored)).map(file => filePurgeId(stored.author, file.id));
  return [...authorsRecordsOf(stored), ...files];
}

/** Returns the stored group messages that these authors have dated ahead, which a purge of `authors` would miss. */
async function postdatedBy({ store: { db, tables }, env }: Session, authors: readonly Address[]): Promise<MessageId[]> {
  const groups = authors.length > 0 ? tables.chat.ids.peek().filter(id => !tables.chat.peekRequired(id).peer) : [];
  const newest = await Promise.all(
    groups.map(id => db.messagesBefore(tables.chat.requiredNumber(id), LAST, MAX_SEARCHED)),
  );
  return newest
    .flat()
    .flatMap(({ id, author, ts }) => (ts > env.clock.deviceNow() && authors.includes(author) ? id : []));
}

/** Packs lists of ids into the terms of as few ops as possible, so that one undo usually reverts one action. */
function pack(lists: readonly [keyof typeof Term, readonly string[]][]): string[] {
  const ops: TermValues[] = [];
  let room = 0;
  for (const [name, ids] of lists) {
    for (const id of [...new Set(ids)].map(unhex)) {
      const fits = id.length <= room;
      const values = fits ? required(ops.pop(), 'terms') : {};
      ops.push({ ...values, [name]: concat(values[name] ?? new Uint8Array(), id) });
      room = (fits ? room : MAX_ID_BYTES) - id.length;
    }
  }
  return ops.map(values => writeTerms(values));
}

/** Returns the terms of each op. An author's groups that nobody else uses are purged too. */
export async function purgeTerms(
  session: Session,
  { messages = [], chats = [], authors = [], strangers }: Purge,
): Promise<string[]> {
  require([...messages, ...chats].every(isHash) && authors.every(isAddress), 'ids');
  const unused = await unusedGroupsOf(session, authors);
  const named = [...messages, ...(await postdatedBy(session, authors))];
  const records = await Promise.all(named.map(id => recordsOf(session, id)));
  const terms = pack([
    ['authors', authors],
    ['chats', [...chats, ...unused]],
    ['records', records.flat()],
  ]);
  return strangers ? [...terms, writeTerms({ strangers: new Uint8Array() })] : terms;
}
