/** Finds the people whom the user's former keys have added or promoted. A lock-out removes none of them. */
import type { Address, Conversation } from '../../../model';
import type { Added } from '../../../succession';
import { tolerate } from '../../base/errors';
import { type Grant, type GroupState, roleOf } from '../../protocol/group';
import { resolved } from '../../protocol/rules/resolve';
import { receivedAt } from '../../store/group-log';
import type { Groups } from '../../sync/groups';
import type { NetworkState } from '../../sync/network';
import type { People } from '../../sync/people';
import type { Session } from '../../sync/session';
import type { Successors } from './successors';

/** The maximum number of people whose names are fetched. */
const MAX_NAMED = 256;

/** Returns the latest add by any of these keys for each current member, with the member's current role. */
function grantsBy(state: GroupState, keys: readonly Address[], self: Address): Grant[] {
  const grants = state.grants
    .filter(({ user, addedBy }) => keys.includes(addedBy) && user !== self && !keys.includes(user))
    .flatMap(grant => {
      const role = grant.role === 'node' && grant.until === undefined ? grant.role : roleOf(state, grant.user);
      return role ? { ...grant, role } : [];
    });
  return [...new Map(grants.map(grant => [grant.user, grant])).values()];
}

export interface AddedParts {
  readonly session: Session;
  readonly groups: Groups;
  readonly network: NetworkState;
  readonly people: People;
  readonly successors: Successors;
}

export async function addedByFormerKeys(parts: AddedParts, chats: readonly Conversation[]): Promise<Added[]> {
  const { session, groups, network, people, successors } = parts;
  const roster = network.roster?.id;
  if (!roster) return [];
  // Fall back to the local ops when offline.
  await groups.fetchOps(roster).catch(tolerate(session.env));
  const found = [];
  for (const chat of [undefined, ...chats]) {
    const group = await session.store.tables.group.read(chat?.id ?? roster);
    if (!group) continue;
    const state = resolved(group.ops);
    const grants = state ? grantsBy(state, successors.former.peek(), session.self) : [];
    for (const { user: address, role, add, from } of grants)
      if (role !== 'invitation') found.push({ address, role, chat, since: receivedAt(group, add, from) });
  }
  const listed = found.sort((a, b) => b.since - a.since);
  await people.askAll(listed.slice(0, MAX_NAMED).map(({ address }) => address)).catch(tolerate(session.env));
  return listed.map(({ address, ...rest }) => ({ person: people.at(address).peek(), ...rest }));
}
