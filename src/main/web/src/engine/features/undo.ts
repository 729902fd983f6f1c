/** Plans a removal that invalidates an admin's ops since a given time, in a group or in the roster. */
import type { Address, Time } from '../../model';
import { required } from '../base/errors';
import { type GroupState, MAX_HEADS, membershipsOf, type Op, roleOf } from '../protocol/group';
import type { Change } from '../sync/op-sender';
import { hlcAt } from '../protocol/records';
import { resolve } from '../protocol/rules/resolve';
import type { Group } from '../store/documents';
import { receivedAt } from '../store/group-log';

interface UndoPlan {
  readonly removal: Change;
  /** The ops that the removal references as its ancestors. */
  readonly seen: readonly string[];
  readonly after: GroupState;
}

/** Reverts the ops that this device has received since a time. Undefined if the admin was no member without them. */
export function planUndo(
  group: Group,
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
  const { ops } = group;
  const reverted = new Set(
    ops.flatMap(({ op_id, author, hlc }) =>
      (author === admin || joins.has(op_id)) && receivedAt(group, op_id, hlc) >= since ? op_id : [],
    ),
  );
  const byId = new Map(ops.map(op => [op.op_id, op]));
  for (;;) {
    // The group without these ops of the admin and of the admin's links, and without their descendants.
    const kept = resolve(ops.filter(({ op_id }) => !reverted.has(op_id)));
    if (!kept || !roleOf(kept, admin)) return undefined;
    // The removal terminates the admin's links. Only the joins among its ancestors stay authorized.
    const ownJoins = membershipsOf(kept, admin).flatMap(({ byLink, add }) => (byLink ? add : []));
    const seen = [...new Set([...kept.heads.slice(0, MAX_HEADS), ...ownJoins, ...joinsIn(kept)])];
    const removal: Change = { op: 'remove', target: admin, role: 'member', kind: kept.create.kind };
    const after = resolve([...ops, previewOp(removal, self, seen, now)]);
    if (!after) return undefined;
    // The removal must descend from each add that would keep the admin a member, except those that it invalidates.
    const needed = new Set(membershipsOf(after, admin).flatMap(({ add, until }) => (until === undefined ? add : [])));
    // Computes the transitive closure: iterating a `Set` also visits the ids added meanwhile.
    for (const id of needed) required(byId.get(id), 'op').prev?.forEach(parent => needed.add(parent));
    if (![...needed].some(id => reverted.has(id))) return { removal, seen, after };
    needed.forEach(id => reverted.delete(id));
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
