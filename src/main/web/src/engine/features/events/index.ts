/** The entry points of the events. Their implementation is loaded only where there is an event. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { ChatId, UserFeatures } from '../../../model';
import { TEXT } from '../../protocol/content';
import type { Store } from '../../store/store';
import type { Forwarder, JobContext, UserContext } from '../feature';
import type { Events } from './api';
import { eventFormat } from './format';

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

/** Starts the publisher as soon as the device is online, and any chat has an event. Returns a stop function. */
export function watchEvents(context: JobContext, end: AbortSignal): () => void {
  const { session, status } = context;
  const isNeeded = hasEvents(session.store);
  let isStarted = false;
  const start = async (): Promise<void> => {
    const { Publisher } = await import('./publisher');
    if (!isStarted && !end.aborted) new Publisher(context, end).start();
    isStarted = true;
  };
  return computed(() => status.value.state === 'live' && isNeeded.value).subscribe(isDue => {
    if (isDue) session.background(start());
  });
}

export const forwardEvent: Forwarder = async ({ content, responses = [] }, now) => {
  const event = content?.type === TEXT ? eventFormat.decode(content) : undefined;
  return event && (await import('./forward')).forwardedCopyOf(event, responses, now);
};

export async function copyEvents(features: UserFeatures, from: ChatId, to: ChatId): Promise<void> {
  if (features.hasEvents.peek()) await (await features.events()).copyAll(from, to);
}
