import type { ChatId } from '../../../model';
import { computedList } from '../../base/signals';
import { DAY, HOUR } from '../../base/time';
import { pinsIn } from '../../protocol/group-info';
import { upcomingDays } from '../../store/retention';
import { ChatJobs } from '../../sync/chat-jobs';
import { isComplete } from '../../sync/history-state';
import type { JobContext } from '../feature';

/** The check interval and renewal age of pins, as a fraction of the retention. */
const RENEWAL_SHARE = 1 / 4;
/** A cap on the assumed retention, which may have been shorter when a pinned text expired. */
const MAX_DAYS = 365;

/** Fetches and renews the old pinned texts of each group that is in sync with the node. Returns a stop function. */
export function watchPins(parts: JobContext, end: AbortSignal): () => void {
  const { session, status, groups, isAccepted } = parts;
  const { store, env } = session;
  const { chat: chats } = store.tables;
  const isInSync = (id: ChatId): boolean => {
    const chat = chats.getRequired(id);
    return (
      status.value.state === 'live' &&
      !status.value.catchingUp &&
      !!chat.role &&
      isAccepted(id) &&
      isComplete(session, chat)
    );
  };

  const jobs = new ChatJobs(session, end, async id => {
    if (!isInSync(id)) return undefined;
    const days = Math.min(MAX_DAYS, upcomingDays(store, store.messageDays.peek()));
    const dueBefore = env.now() - days * DAY * RENEWAL_SHARE;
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
  const versions = computedList(() =>
    chats.ids.value.filter(isInSync).map(id => `${id} ${chats.getRequired(id).derivedFrom?.all}`),
  );
  let known = new Set<string>();
  return versions.subscribe(all => {
    for (const version of all) if (!known.has(version)) jobs.run(version.replace(/ .*/, ''));
    known = new Set(all);
  });
}
