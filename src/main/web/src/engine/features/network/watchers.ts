/** What the leader tab does about links and the network without the user. Each function returns how to stop it. */
import { computed, effect, type ReadonlySignal } from '@preact/signals';
import { needsUpload } from '../../store/messages/outgoing';
import type { Status } from '../../store/status';
import type { AdminParts } from './admin';

interface Parts extends AdminParts {
  readonly status: ReadonlySignal<Status>;
}

/** Sets the name that the first admin has typed, once the node has made the user an admin. */
export function watchNetworkName(parts: Parts): () => void {
  const { session, status } = parts;
  const { network } = session.store.tables;
  const due = computed(() => {
    const { roster, newName } = network.get('current') ?? {};
    const canRename = status.value.state === 'live' && roster?.role === 'admin';
    return canRename && newName?.network === roster.id ? newName.name : undefined;
  });
  const rename = async (name: string): Promise<void> => new (await import('./admin')).AdminActions(parts).rename(name);
  return effect(() => {
    if (due.value) session.background(rename(due.value));
  });
}

/** Asks how much of the quota is used whenever the node has answered all uploads and withdrawals of files. */
export function watchQuota({ session, status, network }: Parts): () => void {
  const { outgoing, withdrawal } = session.store.tables;
  const isUploading = (id: string): boolean => needsUpload(outgoing.get(id)!) && !outgoing.get(id)!.problem;
  const isBusy = computed(() => withdrawal.ids.value.length > 0 || outgoing.ids.value.some(isUploading));
  let wasBusy = false;
  return isBusy.subscribe(busy => {
    if (wasBusy && !busy && status.peek().state === 'live') session.background(network.refreshIfPrivate());
    wasBusy = busy;
  });
}

/**
 * Looks who has used the user's links, on each connection and when the number of people changes. Renews the poster if
 * it has lost its maker.
 */
export function watchJoins(parts: Parts): () => void {
  const { session, status } = parts;
  const { network } = session.store.tables;
  const people = computed(() => status.value.state === 'live' && network.get('current')?.roster?.people);
  const awaitsFriends = computed(() => Boolean(network.get('current')?.friendLinks?.length));
  const isAdmin = computed(() => network.get('current')?.roster?.role === 'admin');
  const promote = async (): Promise<void> => new (await import('./admin')).AdminActions(parts).promoteNewcomers();
  const renewPoster = async (): Promise<void> => new (await import('./links')).LinkActions(parts).renewPoster();
  const stopRenewing = effect(() => {
    if (people.value && isAdmin.value && parts.roster.admins.value) session.background(renewPoster());
  });
  const stopLooking = effect(() => {
    if (!people.value) return;
    const { id } = parts.network.roster!;
    if (isAdmin.value) session.background(promote());
    if (awaitsFriends.value) session.background(import('./friends').then(({ checkLinks }) => checkLinks(parts, id)));
  });
  return () => {
    stopRenewing();
    stopLooking();
  };
}
