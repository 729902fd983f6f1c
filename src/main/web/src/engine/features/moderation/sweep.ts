/**
 * Re-evaluates the stored messages of new and cancelled purges. Views hide them without this; the sweep schedules their
 * erasure, and updates previews, unread counts and notifications. It is idempotent, and resumes after a crash.
 */
import type { ChatId, MessageId } from '../../../model';
import { PurgeIndex } from '../../protocol/rules/purges';
import { withRecheck } from '../../store/chat-state';
import type { Messages } from '../../store/messages/messages';
import type { Store } from '../../store/store';
import type { Session } from '../../sync/session';

/** Up to this many records are looked up one by one, instead of scanning a group. */
const MAX_LOOKUPS = 256;

export interface SweepParts {
  readonly session: Session;
  readonly messages: Messages;
}

export async function sweep({ session: { store }, messages }: SweepParts): Promise<void> {
  const { chat, purges } = store.tables;
  const { active, unswept } = purges.peekRequired('current');
  if (unswept.length === 0) return;
  const changed = new PurgeIndex(unswept);
  const activeIds = new Set(active.map(({ id }) => id));
  const hasCancelled = unswept.some(({ id }) => !activeIds.has(id));
  for (const group of chat.ids.peek().filter(id => !chat.peekRequired(id).peer)) {
    let isAffected = false;
    for await (const ids of coveredMessages(store, group, changed)) {
      if (ids.length === 0) continue;
      await messages.reevaluate(group, ids);
      isAffected = true;
    }
    if (isAffected) await messages.rederive(group);
    // The node restores records that this device may never have had.
    if (hasCancelled) await chat.change(group, old => old && withRecheck(old));
  }
  await purges.change('current', old => old && { ...old, unswept: old.unswept.slice(unswept.length) });
}

async function* coveredMessages({ db, tables }: Store, group: ChatId, purges: PurgeIndex): AsyncGenerator<MessageId[]> {
  const number = tables.chat.requiredNumber(group);
  const records = purges.all.flatMap(purge => purge.records);
  const namesOnlyRecords = purges.ofChat(group).length === 0 && purges.all.every(({ authors }) => authors.length === 0);
  if (namesOnlyRecords && records.length <= MAX_LOOKUPS) {
    const found = await Promise.all(records.map(id => db.message(number, id)));
    yield found.flatMap(message => message?.id ?? []);
    return;
  }
  for await (const page of db.allPages(number))
    yield page.filter(message => purges.ofMessage(group, message).length > 0).map(({ id }) => id);
}
