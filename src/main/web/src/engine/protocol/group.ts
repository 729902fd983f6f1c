/** The resolved state of a group, and queries on it. `rules/resolve.ts` computes it from the ops. */
import type { Address, Role } from '../../model';
import { required } from '../base/errors';
import type { Pin } from './group-info';
import { isLimited, type OpFields, type OpRole } from './records';

export interface Op extends OpFields {
  readonly op_id: string;
  readonly author: Address;
  readonly ts: number;
  readonly hlc: string;
}

/** The role that one add op grants to a user, an invitation or a node. `until` is when it was revoked. */
export interface Grant {
  /** The id of the op. */
  readonly add: string;
  readonly user: Address;
  readonly role: OpRole;
  /**
   * The op's author, or the creator of the invite link that signed it. If that is a listed group's node, the added
   * user.
   */
  readonly addedBy: Address;
  /** The op's author. */
  readonly signer: Address;
  readonly byLink: boolean;
  readonly from: bigint;
  readonly until?: bigint | undefined;
  /** The first op that revoked the role. */
  readonly endedBy?: Op | undefined;
}

export interface Membership extends Grant {
  readonly role: Role;
}

export interface GroupState {
  readonly create: Op;
  readonly title: string;
  /** The op that gives the title and the picture. */
  readonly titled: Op;
  /** The seconds after which new texts disappear; 0 for never. */
  readonly timer: number;
  /** Whether new members see earlier messages. */
  readonly history: boolean;
  readonly description: string;
  /** The pinned messages, newest first. */
  readonly pins: readonly Pin[];
  /** Whether all members may react. Only some channels don't allow it. */
  readonly takesResponses: boolean;
  /**
   * Whether this is a listed group, which a node has created for all of its network. That node is not in `memberships`.
   */
  readonly listed: boolean;
  /** The ids of the admins' newest ops, sorted; the next op has them as its `prev`. */
  readonly heads: readonly string[];
  readonly grants: readonly Grant[];
  /** The grants of admins and members. */
  readonly memberships: readonly Membership[];
  /** The memberships, indexed by user. */
  readonly byUser: ReadonlyMap<Address, readonly Membership[]>;
  /** The admins whose rights are in effect, the most senior one first. */
  readonly admins: readonly Address[];
  /** The ids of the authorized ops, oldest first. */
  readonly authorized: ReadonlySet<string>;
  /** The ids of the ops that revoke a role. That includes a member's leave, which is not in `authorized`. */
  readonly terminators: ReadonlySet<string>;
  /** The depths of the ops whose ancestors are all present, by id. */
  readonly complete: ReadonlyMap<string, number>;
}

/** The maximum number of ids in an op's `prev`. */
export const MAX_HEADS = 16;

export const membershipsOf = (state: GroupState, user: Address): readonly Membership[] => state.byUser.get(user) ?? [];

/** Whether an op is authorized, or is a leave that ends a membership. */
export const hasEffect = (state: GroupState, { op, op_id }: Op): boolean =>
  state.authorized.has(op_id) || (op === 'remove' && state.terminators.has(op_id));

export const isByNode = (op: Op, { listed, create }: GroupState): boolean => listed && op.author === create.author;

/** A user's role at a time, or now; undefined if the user was not a member. */
export function roleOf(state: GroupState, user: Address, at?: bigint): Role | undefined {
  const held = membershipsOf(state, user).filter(one =>
    at === undefined ? one.until === undefined : one.from <= at && (one.until === undefined || at < one.until),
  );
  if (held.length === 0) return undefined;
  return held.some(one => one.role === 'admin') ? 'admin' : 'member';
}

/** Authorizes a message: its author must be a member (in a channel, an admin) now, or at its HLC timestamp. */
export function mayWrite(state: GroupState, author: Address, hlc: string): boolean {
  const roles = [roleOf(state, author), roleOf(state, author, BigInt(hlc))];
  return roles.includes('admin') || (state.create.kind === 'group' && roles.includes('member'));
}

/** Like {@link mayWrite}, for reactions, key requests and the deletes of one's own messages. */
export const mayRespond = (state: GroupState, author: Address, hlc: string): boolean =>
  mayWrite(state, author, hlc) ||
  (state.takesResponses && !!(roleOf(state, author) ?? roleOf(state, author, BigInt(hlc))));

export function membersOf(state: GroupState): Map<Address, Role> {
  const members = new Map<Address, Role>();
  for (const { user, role, until } of state.memberships) {
    if (until === undefined && members.get(user) !== 'admin') members.set(user, role);
  }
  return members;
}

/** When the uninterrupted membership of a current member began. */
export function memberSince(state: GroupState, user: Address): bigint {
  const own = [...membershipsOf(state, user)].sort((a, b) => (a.from > b.from ? -1 : 1));
  let since = required(
    own.find(one => one.until === undefined),
    'membership',
  ).from;
  for (const { from, until } of own) {
    if (from < since && (until === undefined || until >= since)) since = from;
  }
  return since;
}

/**
 * When a user last left or was removed; 0 if never. That can be after `memberSince`, since a backdated add leaves no
 * gap between two memberships.
 */
export function removedAt(state: GroupState, user: Address): bigint {
  const own = membershipsOf(state, user);
  const asMember = new Set(own.filter(({ role }) => role === 'member').map(({ from }) => from));
  const isDemotion = ({ role, until }: Membership): boolean =>
    role === 'admin' && until !== undefined && asMember.has(until);
  return own.filter(one => !isDemotion(one)).reduce((latest, { until = 0n }) => (until > latest ? until : latest), 0n);
}

/** The leave that has ended a key's last membership; undefined if it is a member, or an admin has removed it. */
export function lastLeave(state: GroupState, ops: readonly Op[], user: Address): Op | undefined {
  const since = membershipsOf(state, user).at(-1)?.from;
  if (since === undefined || roleOf(state, user)) return undefined;
  const ends = ops.filter(
    op => op.op === 'remove' && op.target === user && !isLimited(op.role) && BigInt(op.hlc) >= since,
  );
  const isRemoved = ends.some(({ author, op_id }) => author !== user && state.authorized.has(op_id));
  return isRemoved ? undefined : ends.find(({ author }) => author === user);
}

/** Returns the add by which a current member entered after their last removal, ignoring later role changes. */
export function entryOf(state: GroupState, user: Address): Membership {
  const removed = removedAt(state, user);
  return membershipsOf(state, user)
    .filter(({ until }) => until === undefined || until > removed)
    .reduce((first, one) => (one.from < first.from ? one : first));
}
