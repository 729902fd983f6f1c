import type { ChatId } from '../../../model';
import { computedList } from '../../base/signals';
import { HOUR } from '../../base/time';
import { pinsIn } from '../../protocol/group-info';
import { ChatJobs } from '../../sync/chat-jobs';
import type { JobContext } from '../feature';
import { isGroupInSync, renewalDueBefore } from '../renewal';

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
  const versions = computedList(() =>
    chats.ids.value.filter(isInSync).map(id => `${id} ${chats.getRequired(id).derivedFrom?.all}`),
  );
  let known = new Set<string>();
  return versions.subscribe(all => {
    for (const version of all) if (!known.has(version)) jobs.run(version.replace(/ .*/, ''));
    known = new Set(all);
  });
}
