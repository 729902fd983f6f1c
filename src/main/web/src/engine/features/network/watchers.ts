/** The leader tab's background jobs for invite links and the network. Each function returns a stop function. */
import { computed, effect, type ReadonlySignal } from '@preact/signals';
import { retryWhileDue } from '../../base/retry';
import { needsUpload } from '../../store/messages/outgoing';
import type { Status } from '../../store/status';
import type { AdminParts } from './admin';

interface Parts extends AdminParts {
  readonly status: ReadonlySignal<Status>;
}

/** Completes the founding of a network, once the node has made the user its first admin. */
export function watchFounding(parts: Parts): () => void {
  const { session, status } = parts;
  const isDue = computed(() => {
    const { roster, founding } = session.store.tables.network.get('current') ?? {};
    return status.value.state === 'live' && roster?.role === 'admin' && founding?.network === roster.id;
  });
  return retryWhileDue(session, isDue, async () =>
    new (await import('./admin')).AdminActions(parts).completeFounding(),
  );
}

/** Resumes the onboarding of the people whom this device has approved. */
export function watchOnboarding(parts: Parts): () => void {
  const { session, status, people } = parts;
  const isDue = computed(() => {
    const { onboarding = [] } = session.store.tables.network.get('current') ?? {};
    return status.value.state === 'live' && !status.value.catchingUp && onboarding.some(one => people.isColleague(one));
  });
  return retryWhileDue(session, isDue, async () => new (await import('./admin')).AdminActions(parts).onboard());
}

/** Refreshes the quota usage whenever all file uploads and withdrawals have completed. */
export function watchQuota({ session, status, network }: Parts): () => void {
  const { outgoing, withdrawal } = session.store.tables;
  const isUploading = (): boolean => outgoing.all().some(one => needsUpload(one) && !one.problem);
  const isBusy = computed(() => withdrawal.ids.value.length > 0 || isUploading());
  let wasBusy = false;
  return isBusy.subscribe(busy => {
    if (wasBusy && !busy && status.peek().state === 'live') session.background(network.refreshIfPrivate());
    wasBusy = busy;
  });
}

/**
 * Promotes invitees who are to become admins, on each connection and when the member count changes. Renews the poster
 * if its creator is no longer an admin.
 */
export function watchJoins(parts: Parts): () => void {
  const { session, status } = parts;
  const { network } = session.store.tables;
  const people = computed(() => status.value.state === 'live' && network.get('current')?.roster?.people);
  const isAdmin = computed(() => network.get('current')?.roster?.role === 'admin');
  const promote = async (): Promise<void> => new (await import('./admin')).AdminActions(parts).promoteNewcomers();
  const renewPoster = async (): Promise<void> => new (await import('./links')).LinkActions(parts).renewPoster();
  const stopRenewing = effect(() => {
    if (people.value && isAdmin.value && parts.roster.admins.value) session.background(renewPoster());
  });
  const stopPromoting = effect(() => {
    if (people.value && isAdmin.value) session.background(promote());
  });
  return () => {
    stopRenewing();
    stopPromoting();
  };
}
