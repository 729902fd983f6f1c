/** Decides which ops are authorized by an admin's signature. `limited.ts` handles invitations and nodes. */
import type { Address } from '../../../model';
import { append } from '../../base/lists';
import type { Op } from '../group';
import { isLimited, type OpRole } from '../records';
import type { Graph } from './graph';

export const isAdd = (op: Op, role: OpRole): boolean => op.op === 'add' && op.role === role;

/** Whether an op removes an admin or a member, or makes its target a plain member. */
export const removesOrDemotes = (op: Op): boolean => (op.op === 'remove' && !isLimited(op.role)) || isAdd(op, 'member');

/**
 * For each op, the index of the oldest add that authorizes its author: -1 for the create, undefined if it is
 * unauthorized.
 */
export type Authorities = readonly (number | undefined)[];

/**
 * Authorizes the admins' ops in one pass, since an add's authority depends only on older adds. For each add it examines
 * only the ops by and about that admin, unless an op is concurrent with the admin's resignation.
 */
export function authorizeAdminOps(graph: Graph): Authorities {
  const { ops } = graph;
  const authorizedBy: (number | undefined)[] = ops.map((_, i) => (i === 0 ? -1 : undefined));
  /** The ops that are not authorized yet, by author. */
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
    const resignations = about.filter(i => graph.opAt(i).author === op.target);
    /** Whether an op is an ancestor of all terminators that follow a resignation. */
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
