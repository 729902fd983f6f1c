/**
 * The group membership CRDT: a pure function from a group's set of signed ops to its state. The result authorizes
 * messages, and determines who receives chat keys. It runs synchronously, so its input is bounded.
 */
import type { Address } from '../../../model';
import { required } from '../../base/errors';
import { append } from '../../base/lists';
import { groupTimer } from '../conversation/chat-timer';
import type { Grant, GroupState, Membership, Op } from '../group';
import { descriptionIn, pinsIn } from '../group-info';
import { isLimited, type OpRole } from '../records';
import { hasFlag, historyIn, Term } from '../terms';
import { authorizeAdminOps, isAdd, type Authorities } from './admins';
import { findBans } from './bans';
import { Graph, TooComplex } from './graph';
import { applyOp } from './incremental';
import { authorizeLimitedOps, type Limited } from './limited';

/** Resolving more ops would block the main thread for seconds. */
export const MAX_OPS = 20_000;
/** The maximum number of new ops to apply incrementally. More trigger a full resolution. */
const MAX_APPENDED = 4;

/** Resolves the ops of one group; undefined if the create op is missing, or if that would take too long. */
export function resolve(ops: readonly Op[]): GroupState | undefined {
  if (ops.length > MAX_OPS) return undefined;
  const graph = new Graph(ops);
  try {
    return graph.ops.length > 0 ? stateOf(graph, ops) : undefined;
  } catch (e) {
    if (e instanceof TooComplex) return undefined;
    throw e;
  }
}

function stateOf(graph: Graph, all: readonly Op[]): GroupState {
  const { ops } = graph;
  const authorities = authorizeAdminOps(graph);
  const limited = authorizeLimitedOps(graph, authorities);
  const byAdmins = [...ops.keys()].filter(i => authorities[i] !== undefined);
  const authorized = [...ops.keys()].filter(i => authorities[i] !== undefined || limited.ops.has(i));
  const create = graph.opAt(0);
  const listed = create.kind !== 'network' && hasFlag(create, Term.listed);
  const node = listed ? create.author : undefined;
  const covered = graph.ancestorsOf(byAdmins);
  // The node of a listed group manages its members, but changes none of its settings.
  const settings = byAdmins.map(i => graph.opAt(i)).filter(({ op, author }) => op === 'create' || author !== node);
  const titled = settings.findLast(({ op }) => op === 'set_title') ?? create;
  const youngest = <T>(read: (op: Op) => T | undefined): T | undefined =>
    settings.map(read).findLast(value => value !== undefined);
  return {
    create,
    title: titled.title ?? '',
    titled,
    timer: groupTimer(settings),
    history: youngest(historyIn) ?? false,
    description: youngest(descriptionIn) ?? '',
    pins: youngest(pinsIn) ?? [],
    takesResponses: create.kind === 'group' || hasFlag(create, Term.responses),
    listed,
    heads: byAdmins
      .filter(i => !covered.has(i))
      .map(i => graph.opAt(i).op_id)
      .sort(),
    ...indexGrants(grantsOf(graph, all, authorized, authorities, limited), node),
    authorized: new Set(authorized.map(i => graph.opAt(i).op_id)),
    complete: graph.depths,
  };
}

/** @param node the creator of a listed group */
function indexGrants(all: readonly Grant[], node: Address | undefined) {
  const grants = all.map(grant => (grant.addedBy === node ? { ...grant, addedBy: grant.user } : grant));
  const memberships = grants.filter((grant): grant is Membership => !isLimited(grant.role) && grant.user !== node);
  const byUser = new Map<Address, Membership[]>();
  memberships.forEach(one => append(byUser, one.user, one));
  const admins = memberships.filter(({ role, until }) => role === 'admin' && until === undefined);
  const terminators = new Set(grants.flatMap(({ endedBy }) => endedBy?.op_id ?? []));
  return { grants, memberships, byUser, admins: [...new Set(admins.map(({ user }) => user))], terminators };
}

const later = (a: bigint, b: bigint): bigint => (a > b ? a : b);

/** Whether an op revokes a role from its target, assuming that it is authorized. */
function revokes(op: Op, role: OpRole): boolean {
  if (op.op === 'remove') return isLimited(role) ? op.role === role : !isLimited(op.role);
  return role === 'admin' && isAdd(op, 'member');
}

/** Returns the authorized adds, each with the time of its revocation, if any. */
function grantsOf(
  graph: Graph,
  all: readonly Op[],
  authorized: number[],
  authorities: Authorities,
  limited: Limited,
): Grant[] {
  const trunk = graph.ancestorsOf(authorized);
  authorized.forEach(i => trunk.add(i));
  const mayRevoke = (op: Op): boolean => op.op === 'remove' || isAdd(op, 'member');

  const removals = new Map<Address, number[]>();
  graph.ops.forEach((op, i) => {
    if (authorities[i] !== undefined && mayRevoke(op)) append(removals, op.target, i);
  });
  // Only a leave's parents in the trunk matter, so it takes effect even if other ancestors are missing.
  const leaves = new Map<Address, { op: Op; named: number[] }[]>();
  for (const op of all.filter(op => op.author === op.target && mayRevoke(op))) {
    const named = graph.named(op).filter(i => trunk.has(i));
    append(leaves, op.target, { op, named });
  }

  const bans = findBans(graph, authorities);
  return authorized.flatMap(add => {
    const { op, op_id, target, author, ...fields } = graph.opAt(add);
    const role = add === 0 ? 'admin' : fields.role;
    if (add > 0 && (op !== 'add' || (isLimited(role) && !limited.adds.has(add)))) return [];
    const link = limited.ops.get(add);
    const reaches = (removal: number): boolean => graph.isAfter(removal, add) || (!!link && bans(removal, add));
    const terminators =
      limited.adds.get(add)?.terminators ??
      (removals.get(target) ?? []).filter(
        i =>
          reaches(i) &&
          revokes(graph.opAt(i), role) &&
          (role === 'member' || required(authorities[i], 'authority') < add),
      );
    const left = (leaves.get(target) ?? []).filter(({ op, named }) => {
      graph.countCheck();
      return revokes(op, role) && named.some(i => i === add || graph.isAfter(i, add));
    });
    const [first] = [...terminators.map(i => graph.opAt(i)), ...left.map(({ op }) => op)].sort(
      (a, b) => Number(BigInt(a.hlc) - BigInt(b.hlc)) || (a.op_id < b.op_id ? -1 : 1),
    );
    const from = BigInt(fields.hlc);
    return {
      add: op_id,
      user: target,
      role,
      addedBy: link?.maker ?? author,
      signer: author,
      byLink: link !== undefined,
      from,
      until: first && later(from, BigInt(first.hlc)),
      endedBy: first,
    };
  });
}

/**
 * Prunes a set of ops that is too large to resolve. It keeps the ops of current and former admins, their ancestors, and
 * the leaves, so a flood of joins is dropped but no removal.
 */
export function withoutFlood(ops: readonly Op[]): Op[] {
  const byAuthor = new Map<Address, Op[]>();
  ops.forEach(op => append(byAuthor, op.author, op));
  const byId = new Map(ops.map(op => [op.op_id, op]));
  // Both sets grow while they are iterated.
  const admins = new Set(ops.filter(({ op }) => op === 'create').map(({ author }) => author));
  const kept = new Set<Op>();
  for (const admin of admins) {
    for (const op of byAuthor.get(admin) ?? []) {
      kept.add(op);
      if (isAdd(op, 'admin')) admins.add(op.target);
    }
  }
  for (const { prev = [] } of kept) prev.flatMap(id => byId.get(id) ?? []).forEach(op => kept.add(op));
  const added = new Set([...kept].map(({ target }) => target));
  // Keep the leaves, since the node will list these users' joins again. The ops are in arrival order, so a flood
  // displaces none.
  const leaves = ops.filter(({ op, author, target }) => op === 'remove' && author === target);
  leaves.slice(0, MAX_OPS / 4).forEach(op => kept.add(op));
  return ops.filter(op => kept.has(op) || (op.author === op.target && added.has(op.author)));
}

const states = new WeakMap<readonly Op[], GroupState | undefined>();

/** {@link resolve}, memoized by list identity. */
export function resolved(ops: readonly Op[]): GroupState | undefined {
  if (!states.has(ops)) states.set(ops, resolve(ops));
  return states.get(ops);
}

/** Adds ops to a list, or replaces those with the same ids. Where it can, it derives the new state from the old one. */
export function mergeOps(old: readonly Op[], incoming: readonly Op[]): readonly Op[] {
  if (incoming.length === 0) return old;
  const ops = [...new Map([...old, ...incoming].map(op => [op.op_id, op])).values()];
  if (ops.length !== old.length + incoming.length || incoming.length > MAX_APPENDED || ops.length > MAX_OPS) return ops;
  let state = states.get(old);
  for (let i = old.length; state && i < ops.length; i++) {
    const delta = applyOp(state, ops.slice(0, i), required(ops[i], 'op'));
    state = delta && {
      ...state,
      ...delta,
      ...indexGrants(delta.grants, state.listed ? state.create.author : undefined),
    };
  }
  if (state) states.set(ops, state);
  return ops;
}
