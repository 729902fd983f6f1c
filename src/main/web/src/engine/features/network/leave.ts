/** The user's leave of a private network. */
import type { Address, ChatId, Role } from '../../../model';
import type { LeaveOptions, LeavePreview, SoleAdminGroup } from '../../../network';
import { required } from '../../base/errors';
import { MAX_HEADS, memberSince, membersOf } from '../../protocol/group';
import { type TermValues, writeTerms } from '../../protocol/terms';
import type { Groups } from '../../sync/groups';
import type { NetworkState } from '../../sync/network';
import { sendAndStoreOps } from '../../sync/op-sender';
import type { People } from '../../sync/people';
import type { Roster } from '../../sync/roster';
import type { Session } from '../../sync/session';

export interface LeaveParts {
  readonly session: Session;
  readonly network: NetworkState;
  readonly roster: Roster;
  readonly groups: Groups;
  readonly people: People;
  readonly isAccepted: (chat: ChatId) => boolean;
}

export async function sendLeave(
  session: Session,
  { id, role }: { id: string; role: Role },
  values: TermValues,
  { undo, parents = [] }: { undo?: boolean; parents?: readonly string[] } = {},
): Promise<void> {
  const { heads, own_adds: adds } = await session.api.get<{ heads: string[]; own_adds: string[] }>(
    `/groups/${id}/invitations?limit=1`,
  );
  // Only an admin can reference more ancestors than fit into one op, by signing a chain of ops.
  const names =
    role === 'admin' ? [...heads, ...adds, ...parents] : [...new Set([...adds, ...heads])].slice(0, MAX_HEADS);
  const terms = writeTerms(values);
  await sendAndStoreOps(
    session,
    id,
    [{ op: 'remove', target: session.self, role: 'member', kind: 'network', terms }],
    names,
    undo ? { undo } : {},
  );
}

export async function previewLeave({ session, roster, groups, people, isAccepted }: LeaveParts): Promise<LeavePreview> {
  const { chat, outgoing } = session.store.tables;
  const verified = await roster.verify();
  const rosterId = required(roster.id, 'roster');
  const networkAdmins = (await groups.state(rosterId))?.admins ?? [];
  /** Returns the people who would remain in a group, unless one of them is an admin. The longest-standing come first. */
  const leftWithoutAdmin = async (id: ChatId): Promise<Address[]> => {
    const state = await groups.state(id);
    if (!state?.admins.includes(session.self)) return [];
    // The root key and the node of a listed group are admins, but no people.
    const server = id === rosterId || state.listed ? state.create.author : undefined;
    const remains = (key: Address): boolean => key !== session.self && key !== server && verified.isMember(key);
    const members = state.admins.some(remains) ? [] : [...membersOf(state).keys()].filter(remains);
    return members
      .map(key => ({ key, since: memberSince(state, key) }))
      .sort((a, b) => Number(a.since - b.since))
      .map(({ key }) => key);
  };
  const found: SoleAdminGroup[] = [];
  for (const { id, title, role, listed } of chat.peekAll()) {
    if (role !== 'admin' || !isAccepted(id)) continue;
    const members = await leftWithoutAdmin(id);
    await people.askAll(members);
    const candidates = members.map(key => people.at(key).peek()).filter(({ bot }) => !bot);
    const successor = candidates.find(({ address }) => networkAdmins.includes(address)) ?? candidates[0];
    if (successor) found.push({ id, title, candidates, ...(!listed && { successor }) });
  }
  return {
    isSoleAdmin: (await leftWithoutAdmin(rosterId)).length > 0,
    groups: found,
    hasFailedMessages: outgoing.peekAll().some(({ problem }) => problem),
  };
}

/** Leaves the network atomically, by one op. The ops of closed groups still list the user, who gets no more chat keys. */
export async function leave({ session, network }: LeaveParts, { deletesData }: LeaveOptions): Promise<void> {
  await sendLeave(session, await network.refresh(), { erase: deletesData ? new Uint8Array() : undefined });
}
