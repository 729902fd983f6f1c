/** Selects and orders the ops that a device re-uploads to a node. */
import type { Op } from '../group';
import { isLimited } from '../records';
import type { WireOp } from '../wire';
import { resolved } from './resolve';

export const isSigned = (op: Op | WireOp): op is WireOp => 'sig' in op;

/**
 * Returns the missing ops that a node would accept, in topological order. A node accepts a join from a member only
 * together with an admin's op that references it, so those form one batch.
 * @param isAdmin whether the user is an admin of this group, who may re-upload any join
 */
export function opsToReupload(
  ops: readonly (Op | WireOp)[],
  missing: ReadonlySet<string>,
  isAdmin: boolean,
): WireOp[][] {
  const state = resolved(ops);
  if (!state) return [];
  const byId = new Map(ops.map(op => [op.op_id, op]));
  const isJoin = ({ author, prev = [] }: Op): boolean => {
    const [add] = prev.length === 1 ? prev.map(id => byId.get(id)) : [];
    return add?.op === 'add' && add.target === author && isLimited(add.role);
  };
  const { authorized, terminators } = state;
  const lacking = ops.filter(isSigned).filter(({ op_id }) => missing.has(op_id));
  const wanted = lacking.filter(
    op => terminators.has(op.op_id) || (authorized.has(op.op_id) && (isAdmin || !isJoin(op))),
  );
  const ordered = withAncestors(
    wanted.sort((a, b) => a.ts - b.ts),
    new Map(lacking.map(op => [op.op_id, op])),
  );
  // A join's only parent is its invitation, so it can be deferred until the first op that references it.
  const joins = new Map(ordered.filter(isJoin).map(op => [op.op_id, op]));
  const taken = (id: string): WireOp[] => {
    const join = joins.get(id);
    joins.delete(id);
    return join ? [...(join.prev ?? []).flatMap(taken), join] : [];
  };
  const units = ordered.filter(op => !isJoin(op)).map(op => [...(op.prev ?? []).flatMap(taken), op]);
  return [...units, ...[...joins.values()].map(join => [join])];
}

/**
 * Sorts ops topologically, together with their ancestors in `left`. Iterative, since a long chain would overflow the
 * stack.
 */
function withAncestors(ops: readonly WireOp[], left: Map<string, WireOp>): WireOp[] {
  const ordered: WireOp[] = [];
  const stack = [...ops].reverse();
  for (let op; (op = stack.at(-1));) {
    const parents = left.has(op.op_id) ? (op.prev ?? []).flatMap(id => left.get(id) ?? []) : [];
    if (parents.length > 0) stack.push(...parents);
    else {
      stack.pop();
      if (left.delete(op.op_id)) ordered.push(op);
    }
  }
  return ordered;
}
