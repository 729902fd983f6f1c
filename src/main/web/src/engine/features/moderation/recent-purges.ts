import type { Address } from '../../../model';
import type { RecentPurge } from '../../../network';
import { required } from '../../base/errors';
import { ADMIN_DELAY_MS } from '../../protocol/conversation/message-view';
import type { People } from '../../sync/people';
import type { Session } from '../../sync/session';

/** Describes the purges and account deletions that an undo would still restore, newest first. */
export async function recentPurges({ session, people }: { session: Session; people: People }): Promise<RecentPurge[]> {
  const { store, env } = session;
  const [purges, personMap] = [store.purges.peek(), store.personMap.peek()];
  const person = (key: Address) => people.show(key, true);
  const roster = await store.tables.group.read(
    required(store.tables.network.peekRequired('current').roster, 'roster').id,
  );
  const recent: RecentPurge[] = [];
  for (const { id, by, until, records, chats, authors } of purges.all) {
    // The signed time can be backdated, so it is used only for the ops of the first download.
    const time = roster?.log?.receipts[id]?.received ?? Math.min(until, env.now());
    if (env.now() - time >= ADMIN_DELAY_MS) continue;
    const message = records[0] ? await store.db.anyMessage(records[0]) : undefined;
    // Undoing this purge would change nothing while all of the author's messages are purged.
    if (message && authors.length + chats.length === 0 && purges.ofAuthor(message.author, message.ts).length > 0)
      continue;
    const newestKeys = authors.filter(key => !authors.includes(personMap.chain(key)[1] ?? ''));
    recent.push({
      id,
      by: person(by),
      time,
      authors: newestKeys.map(person),
      groups: chats.map(chat => store.tables.chat.at(chat).peek()?.title ?? ''),
      ...(message && { messageAuthor: person(message.author) }),
    });
  }
  return recent.reverse().sort((a, b) => b.time - a.time);
}
