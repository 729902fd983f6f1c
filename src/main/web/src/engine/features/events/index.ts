import type { JobContext, UserContext } from '../feature';
import { afterAuthorPurges } from '../moderation/watcher';
import type { Events } from './api';

/** Returns the loader of a user's events. */
export function lazyEvents(context: UserContext): () => Promise<Events> {
  let events: Events | undefined;
  return async () => {
    const { UserEvents } = await import('./user-events');
    return (events ??= new UserEvents(context));
  };
}

/** After a purge of somebody's data, checks the events of each group. Returns a stop function. */
export const watchPurgedChanges = (context: JobContext, end: AbortSignal): (() => void) =>
  afterAuthorPurges(context, end, async chat => (await import('./purged-changes')).repeatPurgedChanges(context, chat));
