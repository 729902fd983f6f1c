/** Finds bans: removals that also revoke concurrent joins, so that nobody returns through an old invite link. */
import type { Address } from '../../../model';
import { append } from '../../base/lists';
import type { Op } from '../group';
import { isLimited } from '../records';
import { hasFlag, Term } from '../terms';
import type { Authorities } from './admins';
import type { Graph } from './graph';

/** Whether an op is the removal of a person by somebody else. */
export const removesAnother = ({ op, role, author, target }: Op): boolean =>
  op === 'remove' && !isLimited(role) && author !== target;

/** Returns a test of whether an op bans a join of its target. Both are given by index. */
export function findBans(graph: Graph, authorities: Authorities): (removal: number, join: number) => boolean {
  const create = graph.opAt(0);
  // A roster has a stricter rule of its own.
  if (create.kind === 'network') return () => false;
  const bans = new Set<number>();
  const adminsAdds = new Map<Address, number[]>();
  graph.ops.forEach((op, i) => {
    if (authorities[i] === undefined) return;
    if (op.op === 'add' && !isLimited(op.role)) append(adminsAdds, op.target, i);
    if (removesAnother(op)) bans.add(i);
  });
  // A join references only its invitation, so it descends from a ban exactly if the invitation does.
  if (!hasFlag(create, Term.listed)) return (removal, join) => bans.has(removal) && !graph.isAfter(join, removal);

  // The link of a listed group is public, so only an admin's later add lifts a ban. The node itself bans nobody.
  for (const ban of bans) {
    const { author, target } = graph.opAt(ban);
    if (author === create.author || adminsAdds.get(target)?.some(add => graph.isAfter(add, ban))) bans.delete(ban);
  }
  return removal => bans.has(removal);
}
