/** Plans the removal that makes void what an admin has done since some time, in a group or in the roster. */
import type { Address, Time } from '../../model';
import { type GroupState, MAX_HEADS, membershipsOf, type Op, roleOf } from '../protocol/group';
import type { Change } from '../sync/op-sender';
import { hlcAt } from '../protocol/records';
import { resolve } from '../protocol/rules/resolve';

export interface UndoPlan {
  readonly removal: Change;
  /** What the removal names. */
  readonly seen: readonly string[];
  readonly after: GroupState;
}

/** Undefined if the admin was no member at that time. */
export function planUndo(
  ops: readonly Op[],
  current: GroupState,
  self: Address,
  admin: Address,
  since: Time,
  now: Time,
): UndoPlan | undefined {
  const joinsIn = ({ grants }: GroupState): string[] =>
    grants
      .filter(({ byLink, addedBy, role }) => byLink && addedBy === admin && role !== 'invitation')
      .map(({ add }) => add);
  const joins = new Set(joinsIn(current));
  for (let from = BigInt(hlcAt(since)); ;) {
    // The group without what the admin and the admin's links have signed since then, and without its descendants.
    const kept = resolve(ops.filter(op => (op.author !== admin && !joins.has(op.op_id)) || BigInt(op.hlc) < from));
    if (!kept || !roleOf(kept, admin)) return undefined;
    // The removal ends the admin's links, and keeps only the joins that it is after.
    const ownJoins = membershipsOf(kept, admin).flatMap(({ byLink, add }) => (byLink ? add : []));
    const seen = [...new Set([...kept.heads.slice(0, MAX_HEADS), ...ownJoins, ...joinsIn(kept)])];
    const removal: Change = { op: 'remove', target: admin, role: 'member', kind: kept.create.kind };
    const after = resolve([...ops, previewOp(removal, self, seen, now)]);
    if (!after) return undefined;
    // The removal must be after each add that would keep the admin in. Those that it makes void don't matter.
    const later = membershipsOf(after, admin).find(one => one.until === undefined && one.from > from);
    if (!later) return { removal, seen, after };
    from = later.from;
  }
}

/** An unsigned op for a preview, dated now. */
const previewOp = (change: Change, author: Address, prev: readonly string[], now: Time): Op => ({
  ...change,
  op_id: 'f'.repeat(64),
  author,
  prev,
  ts: now,
  hlc: hlcAt(now),
});
