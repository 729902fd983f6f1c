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
    return ((this.words[place >>> 5]! >>> (place & 31)) & 1) === 1;
  }

  addAll(other: Bits): void {
    other.words.forEach((word, i) => (this.words[i]! |= word));
  }

  meets(other: Bits): boolean {
    return other.words.some((word, i) => (word & this.words[i]!) !== 0);
  }
}

/** Resolves the ops of one group; undefined if the create op is missing or there are too many ops. */
export function resolve(ops: readonly Op[]): GroupState | undefined {
  const placed = ops.length > MAX_OPS ? [] : place(ops);
  const create = placed[0];
  if (!create) return undefined;
  const { countsBy, ended } = countOps(placed);
  const counting = placed.flatMap((_, i) => (countsBy[i] === undefined ? [] : [i]));
  const covered = new Bits(placed.length);
  counting.forEach(i => covered.addAll(placed[i]!.past));
  const adds = counting.filter(i => (placed[i]!.gives ?? NOTHING) > NOTHING);
  const ends = endsOfAdds(placed, adds, countsBy);
  const titles = counting.map(i => placed[i]!.op).filter(({ op }) => op === 'create' || op === 'set_title');
  const powerful = adds.filter((add, i) => placed[add]!.gives === AS_ADMIN && ends[i] === undefined && !ended.has(add));
  return {
    create: create.op,
    title: titles[titles.length - 1]!.title ?? '',
    heads: counting.filter(i => !covered.has(i)).map(i => placed[i]!.op.op_id).sort(),
    memberships: adds.map((add, i) => {
      const { op, time, gives } = placed[add]!;
      return { user: op.target, role: gives === AS_ADMIN ? 'admin' : 'member', addedBy: op.author, from: time, until: ends[i] };
    }),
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
    times.set(id, prev.map(named => times.get(named)!).reduce((latest, time) => (time > latest ? time : latest), BigInt(hlc)));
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
    const past = new Bits(order.length);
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
 * Finds for each op the oldest add of its author by which it counts. That depends only on older adds, so one pass is enough.
 * @returns also the admin adds that a more senior admin has ended
 */
function countOps(placed: readonly Placed[]): { countsBy: (number | undefined)[]; ended: Set<number> } {
  const countsBy: (number | undefined)[] = placed.map((_, i) => (i === 0 ? -1 : undefined));
  const ended = new Set<number>();
  placed.forEach(({ op: { target }, gives }, add) => {
    if (gives !== AS_ADMIN || countsBy[add] === undefined) return;
    const after = placed.flatMap((one, i) => (one.past.has(add) ? [i] : []));
    const resignations = new Bits(placed.length);
    after.filter(i => placed[i]!.op.target === target && stepsDown(placed[i]!)).forEach(i => resignations.add(i));
    const ends = after.filter(i => {
      const end = placed[i]!;
      return countsBy[i] !== undefined && ((end.op.target === target && lowers(end)) || end.past.meets(resignations));
    });
    if (ends.length > 0) ended.add(add);
    for (const i of after) {
      const { op, past } = placed[i]!;
      if (op.author === target && !past.meets(resignations) && ends.every(end => placed[end]!.past.has(i))) countsBy[i] ??= add;
    }
  });
  return { countsBy, ended };
}

/** When each of `adds` was revoked; undefined if it is still in effect. */
function endsOfAdds(placed: readonly Placed[], adds: readonly number[], countsBy: readonly (number | undefined)[]): (bigint | undefined)[] {
  const takers = new Map<Address, number[]>();
  placed.forEach((one, i) => {
    if (lowers(one) && (countsBy[i] !== undefined || stepsDown(one))) append(takers, one.op.target, i);
  });
  return adds.map(add => {
    const { op, gives } = placed[add]!;
    let until: bigint | undefined;
    for (const i of takers.get(op.target) ?? []) {
      const taker = placed[i]!;
      if (!taker.past.has(add) || taker.gives! >= gives!) continue;
      const power = countsBy[i];
      const allowed = stepsDown(taker) || (power !== undefined && (gives === AS_MEMBER || power < add));
      if (allowed && (until === undefined || taker.time < until)) until = taker.time;
    }
    return until;
  });
}

/** A user's role at a time, or now; undefined if the user was not a member. */
export function roleOf(state: GroupState, user: Address, at?: bigint): Role | undefined {
  const held = state.memberships.filter(
    one => one.user === user && (at === undefined ? one.until === undefined : one.from <= at && (one.until === undefined || at < one.until)),
  );
  if (held.length === 0) return undefined;
  return held.some(one => one.role === 'admin') ? 'admin' : 'member';
}

/** Whether readers may see a message of this author: a member (in a channel: an admin) now, or at the time of its stamp. */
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
  const own = state.memberships.filter(one => one.user === user).sort((a, b) => (a.from > b.from ? -1 : 1));
  let since = own.find(one => one.until === undefined)!.from;
  for (const { from, until } of own) {
    if (from < since && (until === undefined || until >= since)) since = from;
  }
  return since;
}
