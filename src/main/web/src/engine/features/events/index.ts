import { computedList } from '../../base/signals';
import { DAY } from '../../base/time';
import { ChatJobs } from '../../sync/chat-jobs';
import { isComplete } from '../../sync/history-state';
import type { JobContext, UserContext } from '../feature';
import type { Events } from './api';

/** Returns the loader of a user's events. */
export function lazyEvents(context: UserContext): () => Promise<Events> {
  let events: Events | undefined;
  return async () => {
    const { UserEvents } = await import('./user-events');
    return (events ??= new UserEvents(context));
  };
}

/** For how long after a purge each start of the client checks the events again. */
const RECHECK_MS = 7 * DAY;

/** After a purge of somebody's data, checks the events of each group that is in sync. Returns a stop function. */
export function watchPurgedChanges(context: JobContext, end: AbortSignal): () => void {
  const { session, status } = context;
  const { chat: chats, purges } = session.store.tables;
  const jobs = new ChatJobs(session, end, async chat => {
    await (await import('./purged-changes')).repeatPurgedChanges(context, chat);
    return undefined;
  });
  const due = computedList(() => {
    const recent = purges
      .get('current')
      ?.active.filter(one => one.authors.length > 0 && session.env.now() - one.receivedAt < RECHECK_MS);
    if (!recent?.length || status.value.state !== 'live' || status.value.catchingUp) return [];
    const groups = chats.ids.value.filter(id => chats.get(id)!.role && isComplete(session, chats.get(id)!));
    return groups.map(id => `${id} ${Math.max(...recent.map(({ receivedAt }) => receivedAt))}`);
  });
  const started = new Set<string>();
  return due.subscribe(all => {
    for (const version of all.filter(one => !started.has(one))) {
      started.add(version);
      jobs.run(version.split(' ')[0]!);
    }
  });
}
