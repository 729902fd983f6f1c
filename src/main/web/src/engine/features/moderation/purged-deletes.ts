/**
 * Nodes delete an admin's deletes together with that admin's other data, so a new device would show the texts again. A
 * current admin's device therefore signs copies.
 */
import type { ChatId, MessageId, Time } from '../../../model';
import { chunks } from '../../base/lists';
import { DELETE, MAX_TARGETS } from '../../protocol/content';
import { type ChatFacts, isPurged, personOf } from '../../protocol/conversation/chat-facts';
import { deletesOf } from '../../protocol/conversation/deletes';
import type { Message } from '../../store/documents';
import { newOutgoing } from '../../store/messages/outgoing';
import { attemptsOf, viewOf } from '../../store/messages/stored';
import type { JobContext } from '../feature';

export async function repeatPurgedDeletes({ session, messages }: JobContext, id: ChatId): Promise<void> {
  const { env, store } = session;
  const { chat, outgoing } = store.tables;
  const [number, { role, deletesCopiedAt = 0 } = {}] = [chat.numberOf(id), chat.at(id).peek()];
  const latest = Math.max(...store.purges.peek().all.map(({ authors, receivedAt }) => (authors[0] ? receivedAt : 0)));
  if (number === undefined || role !== 'admin' || latest <= deletesCopiedAt) return;
  const facts = await messages.loadFacts(id);
  const targets: MessageId[] = [];
  for await (const page of store.db.allPages(number))
    targets.push(...page.filter(one => hasLostItsDelete(one, facts, env.now(), deletesCopiedAt)).flatMap(attemptsOf));
  const copies = chunks(targets, MAX_TARGETS).map(some =>
    newOutgoing(env, id, { type: DELETE, targets: some, isCopy: true }),
  );
  await outgoing.changeAll(new Map(copies.map(one => [one.id, () => one])));
  await chat.change(id, old => old && { ...old, deletesCopiedAt: latest });
}

/** @param handledUntil the receipt of the newest purge for which copies were already made */
function hasLostItsDelete(text: Message, facts: ChatFacts, now: Time, handledUntil: Time): boolean {
  const { admin } = viewOf(text, facts, now);
  // The author's own delete would be final, although the first one may be a thief's.
  if (!admin || isPurged(facts, text) || personOf(facts, text.author) === facts.self) return false;
  if (!text.erased) return deletesOf(text, text.changes ?? [], facts).every(one => isPurged(facts, one));
  // A tombstone has only the admin, whose delete was no older than the text.
  const purges = facts.roster?.purgesOf({ id: '', author: admin, ts: text.ts }) ?? [];
  return purges.some(({ receivedAt }) => receivedAt > handledUntil);
}
