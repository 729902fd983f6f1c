/** The leader tab's jobs after purges. Each returns a stop function. */
import { computed } from '@preact/signals';
import { Queue } from '../../base/queue';
import { DAY } from '../../base/time';
import { ChatJobs } from '../../sync/chat-jobs';
import { isComplete } from '../../sync/history-state';
import type { JobContext } from '../feature';
import type { SweepParts } from './sweep';

/** For how long after a purge each start of the client checks the groups again. */
const RECHECK_MS = 7 * DAY;

/** Applies new and cancelled purges to the stored messages. */
export function watchPurges(parts: SweepParts): () => void {
  const queue = new Queue();
  return parts.session.store.tables.purges.at('current').subscribe(purges => {
    if (purges?.unswept.length) parts.session.background(queue.run(async () => (await import('./sweep')).sweep(parts)));
  });
}

/** After a purge of an admin's data, signs his deletes again in each group that is in sync. */
export function watchPurgedDeletes(context: JobContext, end: AbortSignal): () => void {
  const { session, status } = context;
  const { chat: chats, purges } = session.store.tables;
  const jobs = new ChatJobs(session, end, async group => {
    await (await import('./purged-deletes')).repeatPurgedDeletes(context, group);
    return undefined;
  });
  const latestPurge = computed(() => {
    const recent = purges
      .get('current')
      ?.active.filter(one => one.authors.length > 0 && session.env.now() - one.receivedAt < RECHECK_MS);
    const isLive = status.value.state === 'live' && !status.value.catchingUp;
    return recent?.length && isLive ? Math.max(...recent.map(({ receivedAt }) => receivedAt)) : undefined;
  });
  return jobs.watch(id => {
    const chat = latestPurge.value === undefined ? undefined : chats.get(id);
    // A member who becomes an admin has more to do.
    return chat?.role && isComplete(session, chat) ? `${chat.role} ${latestPurge.value}` : undefined;
  });
}
