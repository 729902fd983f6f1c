/** Which ops count because an admin signed them. Links and nodes play no part here. */
import type { Address } from '../../../model';
import { append } from '../../base/lists';
import type { Op } from '../group';
import { isLimited, type OpRole } from '../records';
import type { Graph } from './graph';

export const isAdd = (op: Op, role: OpRole): boolean => op.op === 'add' && op.role === role;

/** Whether an op removes an admin or a member, or makes its target a plain member. */
export const removesOrDemotes = (op: Op): boolean => (op.op === 'remove' && !isLimited(op.role)) || isAdd(op, 'member');

/** For each op the oldest add of its author by which it counts: -1 for the create, undefined if there is none. */
export type Authorities = readonly (number | undefined)[];

/**
 * Whether an op counts by an add depends only on older adds, so one pass is enough. For each add it looks only at the
 * ops by and about that admin, unless an op is concurrent with the admin's own resignation.
 */
export function authorizeAdminOps(graph: Graph): Authorities {
  const { ops } = graph;
  const authorizedBy: (number | undefined)[] = ops.map((_, i) => (i === 0 ? -1 : undefined));
  /** The ops that don't count yet, by author. */
  const undecided = new Map<Address, number[]>();
  const lowering = new Map<Address, number[]>();
  ops.forEach((op, i) => {
    if (op.op !== 'create') append(undecided, op.author, i);
    if (removesOrDemotes(op)) append(lowering, op.target, i);
  });
  ops.forEach((op, add) => {
    const own = undecided.get(op.target);
    if (!(add === 0 || isAdd(op, 'admin')) || authorizedBy[add] === undefined || !own?.length) return;
    const isAuthorizedByOlder = (i: number): boolean => (authorizedBy[i] ?? add) < add;
    const about = (lowering.get(op.target) ?? []).filter(i => graph.isAfter(i, add));
    const removals = about.filter(isAuthorizedByOlder);
    const resignations = about.filter(i => ops[i]!.author === op.target);
    /** Whether all ends that follow a resignation are after an op. */
    const precedesEnds = (i: number, resignation: number): boolean =>
      i === resignation ||
      graph.isAfter(resignation, i) ||
      ops.every((_, end) => !graph.isAfter(end, resignation) || !isAuthorizedByOlder(end) || graph.isAfter(end, i));
    for (const i of own) {
      const hasPower =
        graph.isAfter(i, add) &&
        removals.every(end => graph.isAfter(end, i)) &&
        !resignations.some(one => graph.isAfter(i, one));
      if (hasPower && resignations.every(one => precedesEnds(i, one))) authorizedBy[i] = add;
    }
    undecided.set(
      op.target,
      own.filter(i => authorizedBy[i] === undefined),
    );
  });
  return authorizedBy;
}
