/**
 * Catches up on what an earlier version of the web client has skipped.
 *
 * A browser runs its cached client at least once after its node was upgraded. That client drops the records that it
 * cannot decode, or stores those of an unknown type as hidden rows. It adds both to its inventory, so no comparison
 * would ever fetch them again.
 */
import type { ChatId } from '../../model';
import { contentIn, messageKind, TEXT } from '../protocol/content';
import { orderOf } from '../protocol/cursors';
import { withRecheck } from '../store/chat-state';
import type { Message } from '../store/documents';
import { retainInInventory } from '../store/inventory';
import type { Messages } from '../store/messages/messages';
import type { Rows } from '../store/rows';
import { VERSION } from '../store/schema';
import type { Store } from '../store/store';

/** Idempotent: after an interruption, the next leader tab starts again. */
export async function reprocess(store: Store, messages: Messages, end: AbortSignal): Promise<void> {
  const { chat, group, network, node } = store.tables;
  const relistOps = (id: ChatId) => group.change(id, old => old && { ...old, cursor: '' });
  const roster = network.at('current').peek()?.roster;
  if (roster) await relistOps(roster.id);
  for (const id of chat.ids.peek()) {
    if (end.aborted) return;
    await relistOps(id);
    await reprocessMessages(store, messages, id);
    await messages.rederive(id, withRecheck);
  }
  await node.change('current', old => old && { ...old, listed: false, processedWith: VERSION });
}

/** Reindexes a chat's readable messages, and makes the next comparison fetch all its other records again. */
async function reprocessMessages({ db, tables }: Store, messages: Messages, id: ChatId): Promise<void> {
  const number = tables.chat.numberOf(id);
  if (number === undefined) return;
  const processed = new Set<string>();
  for await (const page of db.allPages(number)) {
    const misplaced = page.filter(isMisplaced);
    if (misplaced.length > 0) await db.withRows(number, rows => deleteRows(rows, misplaced));
    const readable = page.filter(one => !one.closed && !isMisplaced(one));
    for (const message of readable) processed.add(orderOf(message));
    const extended = readable.filter(hasExtensions).map(message => message.id);
    if (extended.length > 0) await messages.reindex(id, extended);
  }
  await retainInInventory(db, number, processed);
}

/** Whether a row has a message that this version does not store as a row. */
const isMisplaced = ({ type, closed }: Message): boolean =>
  !closed && ['target', 'none'].includes(messageKind(type).stored);

async function deleteRows(rows: Rows, messages: readonly Message[]): Promise<void> {
  for (const { id } of messages) if (await rows.get(id)) await rows.delete(id);
}

/** Whether a text has extension items. Only those can gain a meaning in a later version. */
function hasExtensions(message: Message): boolean {
  const content = contentIn(message);
  return content?.type === TEXT && content.extensions !== undefined;
}
