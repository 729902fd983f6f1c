/** The records of a history transfer: those of an archive, plus data that only a device may store. */
import { orderOf } from '../../protocol/cursors';
import type { Transfer, TransferCursor } from '../../store/documents';
import { accountOf, type ArchiveParts, chatOf, historyOf, messagesOf, piecesOf, settingsOf } from '../archive/contents';
import type { ArchiveRecord } from '../archive/records';

/** The approximate encoded size of a short message. */
const MESSAGE_BYTES = 320;

/** The rough size of all records, for the progress. */
export const estimateBytes = ({ session }: ArchiveParts): Promise<number> =>
  session.store.db.read(async db => {
    const files = (await db.getAll('held')).reduce((sum, { bytes }) => sum + bytes, 0);
    return files + MESSAGE_BYTES * (1 + (await db.count('messages')));
  });

/**
 * Streams the records from a transfer's cursor on, messages before files. Resuming at a cursor is at-least-once: it may
 * repeat records, but skips none.
 */
export async function* recordsFrom(
  parts: ArchiveParts,
  { cursor: from, movesTo }: Transfer,
): AsyncGenerator<{ record: ArchiveRecord; cursor?: TransferCursor }> {
  const { db, tables } = parts.session.store;
  const chats = tables.chat.ids.peek().map(id => ({ id, chat: tables.chat.requiredNumber(id) }));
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
    const { draft: text, draftMentions: mentions = [] } = tables.chat.peekRequired(id);
    if (text) yield { record: { ...chatOf(parts, id), unsent: { text, mentions } }, cursor };
  }
  // The account record comes last, since it declares for which periods the history is complete.
  yield { record: accountOf(parts), cursor };
}
