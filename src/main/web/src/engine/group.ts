/** Group membership: a pure function of the set of a group's signed ops, by the rules of the protocol. */
import type { Address, Role } from '../model';
import type { OpFields } from './records';

export interface Op extends OpFields {
  readonly op_id: string;
  readonly author: Address;
  readonly ts: number;
  readonly hlc: string;
}

/** A user's membership from one add op; `until` is when it was revoked. */
export interface Membership {
  readonly user: Address;
  readonly role: Role;
  readonly addedBy: Address;
  readonly from: bigint;
  readonly until?: bigint | undefined;
}

export interface GroupState {
  readonly create: Op;
  readonly title: string;
  /** The ids of the newest ops, sorted; the next op has them as its `prev`. */
  readonly heads: readonly string[];
  readonly memberships: readonly Membership[];
  /** The same memberships, by user. */
  readonly byUser: ReadonlyMap<Address, readonly Membership[]>;
  /** The admins whose rights are in effect, the most senior one first. */
  readonly admins: readonly Address[];
  /** The ids of the ops that count. */
  readonly counting: ReadonlySet<string>;
  /** The ids of the ops whose ancestors are all present. */
  readonly complete: ReadonlySet<string>;
}

/** The maximum number of ids in an op's `prev`. */
export const MAX_HEADS = 16;
/** Resolving more ops would block the page for seconds. */
export const MAX_OPS = 20_000;
/** The most checks of ancestry for one group. Only a crafted history needs more than a few for each op. */
const MAX_CHECKS = 5_000_000;

const NOTHING = 0;
const AS_MEMBER = 1;
const AS_ADMIN = 2;

/** An op in topological order; `past` holds the indexes of all its ancestors. */
interface Placed {
  readonly op: Op;
  readonly time: bigint;
  readonly past: Bits;
  /** The target's role after this op; undefined if the op is not about a user. */
  readonly gives: typeof NOTHING | typeof AS_MEMBER | typeof AS_ADMIN | undefined;
}

/** A bit set of op indexes. */
class Bits {
  private readonly words: Uint32Array;

  constructor(size: number) {
    this.words = new Uint32Array(Math.ceil(size / 32));
  }

  add(place: number): void {
    this.words[place >>> 5]! |= 1 << (place & 31);
  }

  has(place: number): boolean {
    return (((this.words[place >>> 5] ?? 0) >>> (place & 31)) & 1) === 1;
  }

  addAll({ words }: Bits): void {
    for (let i = 0; i < words.length; i++) this.words[i]! |= words[i]!;
  }
}

class TooComplex extends Error {}

/** Whether an op has another one as an ancestor. Throws {@link TooComplex} when it is called too often. */
type IsAfter = (op: number, ancestor: number) => boolean;

/** Resolves the ops of one group; undefined if the create op is missing, or if that would take too long. */
export function resolve(ops: readonly Op[]): GroupState | undefined {
  const placed = ops.length > MAX_OPS ? [] : place(ops);
  if (placed.length === 0) return undefined;
  let checks = 0;
  try {
    return stateOf(placed, (op, ancestor) => {
      if (++checks > MAX_CHECKS) throw new TooComplex();
      return placed[op]!.past.has(ancestor);
    });
  } catch (e) {
    if (e instanceof TooComplex) return undefined;
    throw e;
  }
}

function stateOf(placed: readonly Placed[], isAfter: IsAfter): GroupState {
  const countsBy = countOps(placed, isAfter);
  const counting = placed.flatMap((_, i) => (countsBy[i] === undefined ? [] : [i]));
  const covered = new Bits(placed.length);
  counting.forEach(i => covered.addAll(placed[i]!.past));
  const adds = counting.filter(i => (placed[i]!.gives ?? NOTHING) > NOTHING);
  const ends = endsOfAdds(placed, adds, countsBy, isAfter);
  const titles = counting.map(i => placed[i]!.op).filter(({ op }) => op === 'create' || op === 'set_title');
  const powerful = adds.filter((add, i) => placed[add]!.gives === AS_ADMIN && ends[i] === undefined);
  const memberships = adds.map((add, i): Membership => {
    const { op, time, gives } = placed[add]!;
    return {
      user: op.target,
      role: gives === AS_ADMIN ? 'admin' : 'member',
      addedBy: op.author,
      from: time,
      until: ends[i],
    };
  });
  const byUser = new Map<Address, Membership[]>();
  memberships.forEach(one => append(byUser, one.user, one));
  return {
    create: placed[0]!.op,
    title: titles[titles.length - 1]!.title ?? '',
    heads: counting
      .filter(i => !covered.has(i))
      .map(i => placed[i]!.op.op_id)
      .sort(),
    memberships,
    byUser,
    admins: [...new Set(powerful.map(add => placed[add]!.op.target))],
    counting: new Set(counting.map(i => placed[i]!.op.op_id)),
    complete: new Set(placed.map(({ op }) => op.op_id)),
  };
}

function append<K, V>(map: Map<K, V[]>, key: K, value: V): void {
  const values = map.get(key);
  if (values) values.push(value);
  else map.set(key, [value]);
}

/** Sorts the ops whose ancestors are all present in topological order. Only one create op is kept. */
function place(ops: readonly Op[]): Placed[] {
  const creates = ops.filter(({ op }) => op === 'create').sort(byId);
  const waiting = new Map<string, Op[]>();
  for (const op of ops) {
    for (const id of op.prev ?? []) append(waiting, id, op);
  }
  const missing = new Map(ops.map(op => [op.op_id, op.prev?.length ?? 0]));
  const complete = [...creates];
  const depths = new Map<string, number>();
  const times = new Map<string, bigint>();
  for (const { op_id: id, prev = [], hlc } of complete) {
    depths.set(id, Math.max(0, ...prev.map(named => depths.get(named)! + 1)));
    times.set(
      id,
      prev.map(named => times.get(named)!).reduce((latest, time) => (time > latest ? time : latest), BigInt(hlc)),
    );
    for (const later of waiting.get(id) ?? []) {
      const left = missing.get(later.op_id)! - 1;
      missing.set(later.op_id, left);
      if (left === 0) complete.push(later);
    }
  }
  const [create] = creates;
  const order = complete
    .filter(op => op.op !== 'create' || op === create)
    .sort((a, b) => depths.get(a.op_id)! - depths.get(b.op_id)! || byId(a, b));
  const pasts = pastsOf(order);
  return order.map((op, i) => ({ op, time: times.get(op.op_id)!, past: pasts[i]!, gives: givesOf(op) }));
}

const byId = (a: Op, b: Op): number => (a.op_id < b.op_id ? -1 : 1);

function pastsOf(order: readonly Op[]): Bits[] {
  const places = new Map(order.map((op, i) => [op.op_id, i]));
  const pasts: Bits[] = [];
  order.forEach((op, i) => {
    const past = new Bits(i);
    if (i > 0) past.add(0);
    // Skips the create ops that were dropped.
    for (const named of (op.prev ?? []).map(id => places.get(id)).filter(at => at !== undefined)) {
      past.add(named);
      past.addAll(pasts[named]!);
    }
    pasts.push(past);
  });
  return pasts;
}

function givesOf({ op, role }: Op): Placed['gives'] {
  if (op === 'set_title') return undefined;
  if (op === 'remove') return NOTHING;
  return op === 'create' || role === 'admin' ? AS_ADMIN : AS_MEMBER;
}

const lowers = ({ gives }: Placed): boolean => gives === NOTHING || gives === AS_MEMBER;

/** Whether the author steps down, by leaving or by taking the member role. */
const stepsDown = (placed: Placed): boolean => placed.op.author === placed.op.target && lowers(placed);

/**
 * Finds for each op the oldest add of its author by which it counts. That depends only on older adds, so one pass is
 * enough. For each add it looks only at the ops by and about that admin, unless an op is concurrent with the admin's
 * own resignation.
 */
function countOps(placed: readonly Placed[], isAfter: IsAfter): (number | undefined)[] {
  const countsBy: (number | undefined)[] = placed.map((_, i) => (i === 0 ? -1 : undefined));
  /** The ops that don't count yet, by author. */
  const undecided = new Map<Address, number[]>();
  const lowering = new Map<Address, number[]>();
  placed.forEach((one, i) => {
    if (i > 0) append(undecided, one.op.author, i);
    if (lowers(one)) append(lowering, one.op.target, i);
  });
  placed.forEach(({ op: { target }, gives }, add) => {
    const own = undecided.get(target);
    if (gives !== AS_ADMIN || countsBy[add] === undefined || !own?.length) return;
    const countsByOlder = (i: number): boolean => (countsBy[i] ?? add) < add;
    const about = (lowering.get(target) ?? []).filter(i => isAfter(i, add));
    const removals = about.filter(countsByOlder);
    const resignations = about.filter(i => stepsDown(placed[i]!));
    /** Whether all ends that follow a resignation are after an op. */
    const precedesEnds = (i: number, resignation: number): boolean =>
      i === resignation ||
      isAfter(resignation, i) ||
      placed.every((_, end) => !isAfter(end, resignation) || !countsByOlder(end) || isAfter(end, i));
    for (const i of own) {
      const hasPower =
        isAfter(i, add) && removals.every(end => isAfter(end, i)) && !resignations.some(one => isAfter(i, one));
      if (hasPower && resignations.every(one => precedesEnds(i, one))) countsBy[i] = add;
    }
    undecided.set(
      target,
      own.filter(i => countsBy[i] === undefined),
    );
  });
  return countsBy;
}

/** When each of `adds` was revoked; undefined if it is still in effect. */
function endsOfAdds(
  placed: readonly Placed[],
  adds: readonly number[],
  countsBy: readonly (number | undefined)[],
  isAfter: IsAfter,
): (bigint | undefined)[] {
  const takers = new Map<Address, number[]>();
  placed.forEach((one, i) => {
    if (lowers(one) && (countsBy[i] !== undefined || stepsDown(one))) append(takers, one.op.target, i);
  });
  return adds.map(add => {
    const { op, gives } = placed[add]!;
    let until: bigint | undefined;
    for (const i of takers.get(op.target) ?? []) {
      const taker = placed[i]!;
      if (!isAfter(i, add) || taker.gives! >= gives!) continue;
      const power = countsBy[i];
      const allowed = stepsDown(taker) || (power !== undefined && (gives === AS_MEMBER || power < add));
      if (allowed && (until === undefined || taker.time < until)) until = taker.time;
    }
    return until;
  });
}

export const membershipsOf = (state: GroupState, user: Address): readonly Membership[] => state.byUser.get(user) ?? [];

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

/** Who added a current member after the last removal, whoever has changed the role since. */
export function inviterOf(state: GroupState, user: Address): Address {
  const removed = removedAt(state, user);
  return membershipsOf(state, user)
    .filter(({ until }) => until === undefined || until > removed)
    .reduce((first, one) => (one.from < first.from ? one : first)).addedBy;
}
