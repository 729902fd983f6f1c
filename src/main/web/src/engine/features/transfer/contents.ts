/** The records that a new device gets: those of an archive, and what only a device may keep. */
import { orderOf } from '../../protocol/cursors';
import type { Transfer, TransferCursor } from '../../store/documents';
import { accountOf, type ArchiveParts, chatOf, historyOf, messagesOf, piecesOf, settingsOf } from '../archive/contents';
import type { ArchiveRecord } from '../archive/records';

/** About what a short message takes in a record. */
const MESSAGE_BYTES = 320;

/** The rough size of all records, for the progress. */
export const estimateBytes = ({ session }: ArchiveParts): Promise<number> =>
  session.store.db.read(async db => {
    const files = (await db.getAll('held')).reduce((sum, { bytes }) => sum + bytes, 0);
    return files + MESSAGE_BYTES * (1 + (await db.count('messages')));
  });

/**
 * The records from a transfer's cursor on, all messages before all files. Starting again at the cursor of a record
 * repeats some earlier ones, which does no harm, and skips no later one.
 */
export async function* recordsFrom(
  parts: ArchiveParts,
  { cursor: from, movesTo }: Transfer,
): AsyncGenerator<{ record: ArchiveRecord; cursor?: TransferCursor }> {
  const { db, tables } = parts.session.store;
  const chats = tables.chat.ids.peek().map(id => ({ id, chat: tables.chat.numberOf(id)! }));
  const rest = chats.filter(({ chat }) => chat >= (from?.chat ?? 0));
  const isAtFiles = from?.message !== undefined;
  let cursor = from;

  if (!from) for await (const record of settingsOf(parts)) yield { record };
  for (const { id, chat } of isAtFiles ? [] : rest) {
    cursor = { chat };
    for await (const record of historyOf(parts, id, 'all')) yield { record, cursor };
  }

  const holding = new Set((await db.read(raw => raw.getAll('held'))).map(({ chat }) => chat));
  for (const { id, chat } of (isAtFiles ? rest : chats).filter(({ chat }) => holding.has(chat))) {
    const first = isAtFiles && chat === from.chat ? from.message : '';
    for await (const page of messagesOf(parts, id, 'all'))
      for (const message of page.filter(one => orderOf(one) >= first))
        for await (const record of piecesOf(db, id, message)) {
          cursor = { chat, message: orderOf(message) };
          yield { record, cursor };
        }
  }
  for (const id of movesTo ? tables.chat.ids.peek() : []) {
    const { draft: text, draftMentions: mentions = [] } = tables.chat.at(id).peek()!;
    if (text) yield { record: { ...chatOf(parts, id), unsent: { text, mentions } }, cursor };
  }
  // It comes last, since it says of which periods the device has all messages.
  yield { record: accountOf(parts), cursor };
}
