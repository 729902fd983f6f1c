/** What the jobs share that keep a group's pins and events on the nodes beyond the retention. */
import type { ChatId, Time } from '../../model';
import { DAY } from '../base/time';
import { upcomingDays } from '../store/retention';
import type { Store } from '../store/store';
import { isComplete } from '../sync/history-state';
import type { JobContext } from './feature';

/** The age at which a record is renewed, as a fraction of the retention. */
const RENEWAL_SHARE = 1 / 4;
/** A cap on the assumed retention, which may have been shorter when a record expired. */
const MAX_DAYS = 365;

/** Returns the time before which a record was signed if its renewal is due. */
export const renewalDueBefore = (store: Store): Time =>
  store.env.now() - Math.min(MAX_DAYS, upcomingDays(store, store.messageDays.peek())) * DAY * RENEWAL_SHARE;

/** Whether the user is a member of a group, and this device has all that the node lists of it. Reactive. */
export function isGroupInSync({ session, status, isAccepted }: JobContext, id: ChatId): boolean {
  const chat = session.store.tables.chat.getRequired(id);
  const { state, catchingUp } = status.value;
  return state === 'live' && !catchingUp && !!chat.role && isAccepted(id) && isComplete(session, chat);
}
