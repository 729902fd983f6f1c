/** The entry points of the events. Their implementation is loaded only where there is an event. */
import { computed, type ReadonlySignal } from '@preact/signals';
import { TEXT } from '../../protocol/content';
import type { Store } from '../../store/store';
import type { Forwarder, GroupCopier, UserContext } from '../feature';
import type { Events } from './api';
import { currentEventOf } from './format';

/** Returns the loader of a user's events. */
export function lazyEvents(context: UserContext): () => Promise<Events> {
  let events: Events | undefined;
  return async () => {
    const { UserEvents } = await import('./user-events');
    return (events ??= new UserEvents(context));
  };
}

export const hasEvents = ({ tables }: Store): ReadonlySignal<boolean> =>
  computed(() => tables.chat.all().some(chat => chat.hasAmendable));

export const forwardEvent: Forwarder = async ({ content, responses = [] }, now) => {
  const event = content?.type === TEXT ? currentEventOf(content, responses) : undefined;
  return event && (await import('./forward')).forwardedCopyOf(event, responses, now);
};

export const copyEvents: GroupCopier = async (features, from, to, leftOut) => {
  if (features.hasEvents.peek()) await (await features.events()).copyAll(from, to, leftOut);
};
