/** Auto-joins the listed groups that the user should be in. Runs only in the leader tab. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { retryWhileDue } from '../../base/retry';
import type { Status } from '../../store/status';
import type { Roster } from '../../sync/roster';
import { joinDueGroups, type ListingParts } from './listing';

interface Parts extends ListingParts {
  readonly status: ReadonlySignal<Status>;
  readonly roster: Roster;
}

/**
 * Checks for groups to join on each connection, after a change of the network's settings, and after a removal. Returns
 * a stop function.
 */
export function watchDueGroups(parts: Parts): () => void {
  const { session, status, roster } = parts;
  const { chat, network } = session.store.tables;
  /** Changes whenever a group may have become due. A node that is catching up may lack a leave or a ban. */
  const occasion = computed(() => {
    if (status.value.state !== 'live' || status.value.catchingUp || !network.get('current')?.roster) return undefined;
    const left = chat.ids.value.filter(id => chat.getRequired(id).listed && !chat.getRequired(id).role);
    return [session.store.epoch.value, roster.configures.value, ...left].join();
  });
  const handled = signal<string | undefined>(undefined);
  const stops = [
    occasion.subscribe(() => (handled.value = undefined)),
    retryWhileDue(
      session,
      computed(() => occasion.value !== handled.value),
      async () => {
        const present = occasion.peek();
        await joinDueGroups(parts);
        if (occasion.peek() === present) handled.value = present;
        return true;
      },
    ),
  ];
  return () => stops.forEach(stop => stop());
}
