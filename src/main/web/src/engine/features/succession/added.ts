/** Whom the user's former keys have let in or promoted. A lock-out removes none of them. */
import type { Address, Conversation, Time } from '../../../model';
import type { Added } from '../../../succession';
import { tolerate } from '../../base/errors';
import { DAY } from '../../base/time';
import type { Grant, GroupState } from '../../protocol/group';
import { timeOf } from '../../protocol/records';
import { resolved } from '../../protocol/rules/resolve';
import type { Groups } from '../../sync/groups';
import type { NetworkState } from '../../sync/network';
import type { People } from '../../sync/people';
import type { Session } from '../../sync/session';
import type { Successors } from './successors';

const RECENT_MS = 30 * DAY;
const MAX_LISTED = 256;

/** What some keys have recently granted to others and is still in force: one grant for each, the highest. */
function grantsBy(state: GroupState, keys: readonly Address[], self: Address, now: Time): Grant[] {
  const toOthers = state.grants.filter(
    ({ user, until }) => user !== self && !keys.includes(user) && until === undefined,
  );
  const recent = toOthers
    .filter(({ addedBy, from }) => keys.includes(addedBy) && now - timeOf(String(from)) < RECENT_MS)
    .sort((a, b) => Number(a.role === 'admin') - Number(b.role === 'admin') || Number(a.from - b.from));
  return [...new Map(recent.map(grant => [grant.user, grant])).values()];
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
  // Without a connection, the ops on this device are the best that it has.
  await groups.fetchRoster(roster).catch(tolerate(session.env));
  const found = [];
  for (const chat of [undefined, ...chats]) {
    const state = resolved((await session.store.tables.group.read(chat?.id ?? roster))?.ops ?? []);
    const grants = state ? grantsBy(state, successors.former.peek(), session.self, session.env.now()) : [];
    for (const { user: address, role, from } of grants)
      if (role !== 'invitation') found.push({ address, role, chat, since: timeOf(String(from)) });
  }
  const listed = found.sort((a, b) => b.since - a.since).slice(0, MAX_LISTED);
  await people.askAll(listed.map(({ address }) => address)).catch(tolerate(session.env));
  return listed.map(({ address, ...rest }) => ({ person: people.at(address).peek(), ...rest }));
}
