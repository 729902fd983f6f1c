/** The state of a group, and questions about it. `rules/resolve.ts` computes it from the ops. */
import type { Address, Role } from '../../model';
import type { Pin } from './group-info';
import type { OpFields, OpRole } from './records';

export interface Op extends OpFields {
  readonly op_id: string;
  readonly author: Address;
  readonly ts: number;
  readonly hlc: string;
}

/** The role that one add op gives to a user, a link or a node; `until` is when it was taken back. */
export interface Grant {
  /** The id of the op. */
  readonly add: string;
  readonly user: Address;
  readonly role: OpRole;
  /** The op's author, or the maker of the link that signed it. If that is the node of a listed group, the user. */
  readonly addedBy: Address;
  /** The op's author. */
  readonly signer: Address;
  readonly byLink: boolean;
  readonly from: bigint;
  readonly until?: bigint | undefined;
  /** The op that took it back first. */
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
  /** The newest first. */
  readonly pins: readonly Pin[];
  /** Whether all members may react. Only some channels don't allow it. */
  readonly takesResponses: boolean;
  /** Whether a node has created it for all people of its network. That node is not among the memberships. */
  readonly listed: boolean;
  /** The ids of the admins' newest ops, sorted; the next op has them as its `prev`. */
  readonly heads: readonly string[];
  readonly grants: readonly Grant[];
  /** The grants of admins and members. */
  readonly memberships: readonly Membership[];
  /** The same memberships, by user. */
  readonly byUser: ReadonlyMap<Address, readonly Membership[]>;
  /** The admins whose rights are in effect, the most senior one first. */
  readonly admins: readonly Address[];
  /** The ids of the ops that count, the oldest first. */
  readonly authorized: ReadonlySet<string>;
  /** The ids of the ops that end a grant. A member's leave does so, although it is not among the ops that count. */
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

/**
 * Whether readers may see a message of this author: a member (in a channel: an admin) now, or at the time of its stamp.
 */
export function mayWrite(state: GroupState, author: Address, hlc: string): boolean {
  const roles = [roleOf(state, author), roleOf(state, author, BigInt(hlc))];
  return roles.includes('admin') || (state.create.kind === 'group' && roles.includes('member'));
}

/** Like {@link mayWrite}, for reactions, key requests and the deletes of one's own messages. */
export const mayRespond = (state: GroupState, author: Address, hlc: string): boolean =>
  mayWrite(state, author, hlc) ||
  (state.takesResponses && !!(roleOf(state, author) ?? roleOf(state, author, BigInt(hlc))));

/** The current members with their roles. */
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
  let since = own.find(one => one.until === undefined)!.from;
  for (const { from, until } of own) {
    if (from < since && (until === undefined || until >= since)) since = from;
  }
  return since;
}

/**
 * When a user last left or was removed; 0 if never. That can be after `memberSince`: an add with an early stamp leaves
 * no gap between two memberships.
 */
export function removedAt(state: GroupState, user: Address): bigint {
  const own = membershipsOf(state, user);
  const asMember = new Set(own.filter(({ role }) => role === 'member').map(({ from }) => from));
  const isDemotion = ({ role, until }: Membership): boolean => role === 'admin' && asMember.has(until!);
  return own.filter(one => !isDemotion(one)).reduce((latest, { until = 0n }) => (until > latest ? until : latest), 0n);
}

/** How a current member came in after the last removal, whoever has changed the role since. */
export function entryOf(state: GroupState, user: Address): Membership {
  const removed = removedAt(state, user);
  return membershipsOf(state, user)
    .filter(({ until }) => until === undefined || until > removed)
    .reduce((first, one) => (one.from < first.from ? one : first));
}
