/** Which removals also revoke joins that they have not seen, so that nobody returns by an old link. */
import type { Address } from '../../../model';
import { append } from '../../base/lists';
import { isLimited } from '../records';
import { hasFlag, Term } from '../terms';
import type { Powers } from './admins';
import type { Graph } from './graph';

/** Returns a test of whether an op bans a join of its target. Both are given by index. */
export function findBans(graph: Graph, powers: Powers): (removal: number, join: number) => boolean {
  const create = graph.ops[0]!;
  // A roster has a stricter rule of its own.
  if (create.kind === 'network') return () => false;
  const bans = new Set<number>();
  const adminsAdds = new Map<Address, number[]>();
  graph.ops.forEach(({ op, role, author, target }, i) => {
    if (powers[i] === undefined || isLimited(role)) return;
    if (op === 'add') append(adminsAdds, target, i);
    if (op === 'remove' && author !== target) bans.add(i);
  });
  // A join names only its link, so it is after a ban exactly if its link is.
  if (!hasFlag(create, Term.listed)) return (removal, join) => bans.has(removal) && !graph.isAfter(join, removal);

  // The link of a listed group is public, so only an admin's later add lifts a ban. The node itself bans nobody.
  for (const ban of bans) {
    const { author, target } = graph.ops[ban]!;
    if (author === create.author || adminsAdds.get(target)?.some(add => graph.isAfter(add, ban))) bans.delete(ban);
  }
  return removal => bans.has(removal);
}
