/**
 * The fast path of `resolve.ts`. It applies one op that changes only its target's grants: a join, a new link, or an
 * admin's add or removal of a member or a link. It scans and copies lists, but builds no graph.
 */
import { required } from '../../base/errors';
import { type Grant, type GroupState, type Op } from '../group';
import { isLimited } from '../records';
import { removesOrDemotes } from './admins';
import { inviterOf, permits } from './limited';

type Delta = Pick<GroupState, 'grants' | 'heads' | 'authorized' | 'complete'>;

/** Returns what a new op changes in the state of `ops`; undefined if only the full resolver can tell. */
export function applyOp(state: GroupState, ops: readonly Op[], op: Op): Delta | undefined {
  const { op_id: id, prev = [] } = op;
  const isLeaf = prev.every(one => state.authorized.has(one)) && !ops.some(one => one.prev?.includes(id));
  if (!isLeaf || !concernsOnlyTarget(state, ops, op)) return undefined;
  const link = permittingAdd(state, ops, op);
  if (!link && !isByAdminAfterHeads(state, ops, op)) return undefined;

  const depthOf = (one: string): number => required(state.complete.get(one), 'op');
  const depth = 1 + Math.max(...prev.map(depthOf));
  const isOlder = (one: string): boolean => (depthOf(one) - depth || (one < id ? -1 : 1)) < 0;
  const authorized = [...state.authorized];
  authorized.splice(authorized.findLastIndex(isOlder) + 1, 0, id);
  const grants = state.grants.map(one => (op.op === 'remove' && one.user === op.target ? revoked(one, op) : one));
  if (op.op === 'add') grants.splice(grants.findLastIndex(({ add }) => isOlder(add)) + 1, 0, grantOf(state, op, link));
  return {
    grants,
    heads: link ? state.heads : [id],
    authorized: new Set(authorized),
    complete: new Map(state.complete).set(id, depth),
  };
}

const isRoster = ({ create }: GroupState): boolean => create.kind === 'network';

/** Whether the target has only authorized adds in the op's role, and a removal has seen all that it affects. */
function concernsOnlyTarget(state: GroupState, ops: readonly Op[], op: Op): boolean {
  const { author, target, role } = op;
  if (author === target || (role !== 'member' && role !== 'invitation')) return false;
  const related = ops.filter(one => one.author === target || one.target === target);
  const isPlain = (one: Op): boolean =>
    one.op === 'add' && state.authorized.has(one.op_id) && (one.target !== target || one.role === role);
  if (!related.every(isPlain) || state.grants.some(({ user, endedBy }) => user === target && endedBy)) return false;
  if (op.op !== 'remove') return op.op === 'add';
  if (role === 'member' && ops.some(one => inviterOf(one, isRoster(state)) === target)) return false;
  const limited = new Set(state.grants.flatMap(({ add, byLink }) => (byLink ? add : [])));
  const byAdmins = ops.filter(({ op_id }) => state.authorized.has(op_id) && !limited.has(op_id));
  const named = new Set([...byAdmins, op].flatMap(({ prev = [] }) => prev));
  return related.every(({ op_id }) => !limited.has(op_id) || named.has(op_id));
}

/** Returns the unrevoked add of a link or a node that authorizes an op. */
function permittingAdd(state: GroupState, ops: readonly Op[], op: Op): Op | undefined {
  if (op.prev?.length !== 1 || op.author === state.create.author || state.byUser.has(op.author)) return undefined;
  const [parent] = op.prev;
  const grant = state.grants.find(({ add }) => add === parent);
  if (!grant || !isLimited(grant.role) || grant.endedBy) return undefined;
  return ops.find(add => add.op_id === grant.add && permits(add, op, isRoster(state)));
}

function isByAdminAfterHeads({ grants, heads }: GroupState, ops: readonly Op[], { author, prev = [] }: Op): boolean {
  const isAdmin = grants.some(({ user, role, endedBy }) => user === author && role === 'admin' && !endedBy);
  const hasResigned = ops.some(one => one.author === author && one.target === author && removesOrDemotes(one));
  return isAdmin && !hasResigned && heads.every(head => prev.includes(head));
}

const grantOf = (state: GroupState, op: Op, link: Op | undefined): Grant => ({
  add: op.op_id,
  user: op.target,
  role: op.role,
  addedBy: link ? (inviterOf(link, isRoster(state)) ?? link.author) : op.author,
  signer: op.author,
  byLink: link !== undefined,
  from: BigInt(op.hlc),
  until: undefined,
  endedBy: undefined,
});

const revoked = (grant: Grant, op: Op): Grant => ({
  ...grant,
  until: BigInt(op.hlc) > grant.from ? BigInt(op.hlc) : grant.from,
  endedBy: op,
});
