import type { ChatId, Time } from '../../../model';
import { DAY, HOUR } from '../../base/time';
import { pinsIn } from '../../protocol/group-info';
import { upcomingDays } from '../../store/retention';
import type { Store } from '../../store/store';
import { ChatJobs } from '../../sync/chat-jobs';
import { isComplete } from '../../sync/history-state';
import type { JobContext } from '../feature';

/** The age at which a record is renewed, as a fraction of the retention. */
const RENEWAL_SHARE = 1 / 4;
/** A cap on the assumed retention, which may have been shorter when a record expired. */
const MAX_DAYS = 365;

/** Returns the time before which a record was signed if its renewal is due. */
const renewalDueBefore = (store: Store): Time =>
  store.env.now() - Math.min(MAX_DAYS, upcomingDays(store, store.messageDays.peek())) * DAY * RENEWAL_SHARE;

/** Whether the user is a member of a group, and this device has all that the node lists of it. Reactive. */
function isGroupInSync({ session, status, isAccepted }: JobContext, id: ChatId): boolean {
  const chat = session.store.tables.chat.getRequired(id);
  const { state, catchingUp } = status.value;
  return state === 'live' && !catchingUp && !!chat.role && isAccepted(id) && isComplete(session, chat);
}

/** Fetches and renews the old pinned texts of each group that is in sync with the node. Returns a stop function. */
export function watchPins(parts: JobContext, end: AbortSignal): () => void {
  const { session, groups } = parts;
  const { store } = session;
  const { chat: chats } = store.tables;
  const isInSync = (id: ChatId): boolean => isGroupInSync(parts, id);

  const jobs = new ChatJobs(session, end, async id => {
    if (!isInSync(id)) return undefined;
    const dueBefore = renewalDueBefore(store);
    // Resolving a group is expensive, and most have never had a pin.
    const { ops = [] } = (await store.tables.group.read(id)) ?? {};
    if (!ops.some(pinsIn)) return undefined;
    const { pins = [] } = (await groups.state(id)) ?? {};
    const old = pins.filter(({ ts }) => ts < dueBefore);
    if (old.length > 0)
      await new (await import('./renewer')).PinRenewer(parts, chats.peekRequired(id), dueBefore).run(old);
    return pins.length > 0 ? HOUR : undefined;
  });

  // A new op may have changed the pins.
  return jobs.watch(id => (isInSync(id) ? String(chats.getRequired(id).derivedFrom?.all) : undefined));
}
