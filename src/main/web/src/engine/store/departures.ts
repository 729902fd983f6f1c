import type { Address, Time } from '../../model';
import { type GroupState, removedAt } from '../protocol/group';
import { timeOf } from '../protocol/records';
import { keyChangesOf } from '../protocol/rules/key-changes';
import { resolved } from '../protocol/rules/resolve';
import type { Store } from './store';

/**
 * Whether the verified roster says that a key's owner has left the network or was removed. Closed groups still list such a
 * key, but it gets no chat keys. The owner of a retired key is expected back. Reactive.
 */
export function hasDeparted({ tables, personMap }: Store, key: Address): boolean {
  const id = tables.network.get('current')?.roster?.id;
  const ops = id && tables.group.get(id)?.ops;
  const roster = ops && keyChangesOf(id, ops);
  const current = personMap.value.currentKey(key);
  return !!roster && roster.isOut(key) && roster.isRemoved(current) && !roster.isRetired(current);
}

/** Whether a group has an admin in the network, or is a listed one whose node can still appoint one. Reactive. */
export function hasAdminLeft({ tables }: Store, state: GroupState, isInNetwork: (key: Address) => boolean): boolean {
  if (state.admins.some(isInNetwork)) return true;
  if (!state.listed) return false;
  const roster = resolved(tables.group.get(tables.network.get('current')?.roster?.id ?? '')?.ops ?? []);
  const node = state.create.author;
  return (
    roster?.grants.some(({ user, role, until }) => user === node && role === 'node' && until === undefined) ?? true
  );
}

/**
 * Returns when a group without admins has lost the last of them, or the node that could appoint one. It uses the dates of
 * ops, so that all devices agree. Reactive.
 */
export function lastAdminDeparture({ tables }: Store, state: GroupState): Time {
  const id = tables.network.get('current')?.roster?.id ?? '';
  const ops = tables.group.get(id)?.ops ?? [];
  const [roster, changes] = [resolved(ops), keyChangesOf(id, ops)];
  const timeAt = (hlc: bigint | undefined): Time => (hlc ? timeOf(String(hlc)) : Infinity);
  const outOfNetwork = (key: Address): Time =>
    roster && changes?.isOut(key)
      ? Math.min(timeAt(removedAt(roster, key)), changes.retiredSince(key, op => timeOf(op.hlc)) ?? Infinity)
      : Infinity;
  const ofAdmins = state.memberships
    .filter(({ role }) => role === 'admin')
    .map(({ user, until }) => Math.min(timeAt(until), outOfNetwork(user)));
  const ofNode = (roster?.grants ?? [])
    .filter(({ user, role }) => state.listed && role === 'node' && user === state.create.author)
    .map(({ until }) => timeAt(until));
  // An admin who has never been in the network has no date.
  return [...ofAdmins, ...ofNode].filter(Number.isFinite).reduce((last, time) => Math.max(last, time), 0);
}
