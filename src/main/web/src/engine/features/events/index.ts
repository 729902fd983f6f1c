import type { UserContext } from '../feature';
import type { Events } from './api';

/** Returns the loader of a user's events. */
export function lazyEvents(context: UserContext): () => Promise<Events> {
  let events: Events | undefined;
  return async () => {
    const { UserEvents } = await import('./user-events');
    return (events ??= new UserEvents(context));
  };
}
