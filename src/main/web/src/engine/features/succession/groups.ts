/** Finds the groups in which a successor key can replace an old key. An admin must confirm each replacement. */
import type { Address, Role } from '../../../model';
import { required } from '../../base/errors';
import { DAY } from '../../base/time';
import { type GroupState, lastLeave, membershipsOf, type Op, roleOf } from '../../protocol/group';
import { timeOf } from '../../protocol/records';
import type { Successors } from './successors';

/** A key that left a group at most this long before leaving the network is assumed to have left for its successor. */
export const HANDOVER_MS = 7 * DAY;

interface Vacancy {
  readonly old: Address;
  readonly next: Address;
  /** The old key's last role. */
  readonly role: Role;
  /** The confirming network admin. Absent if a key of the chain has replaced itself. */
  readonly confirmedBy: Address | undefined;
}

/** Whether an op is the leave by which a key has made way for its successor in a lock-out. */
export function hasLeftForSuccessor(state: GroupState, ops: readonly Op[], successors: Successors, op: Op): boolean {
  const { time } = successors.of(op.target) ?? {};
  return time !== undefined && timeOf(op.hlc) >= time - HANDOVER_MS && lastLeave(state, ops, op.target) === op;
}

/**
 * The replaced keys that are still in the group or have only just left it, and whose successors were never in it. So
 * nobody is offered whom an admin has removed. A new key joins a listed group by itself.
 */
export function vacanciesIn(state: GroupState, ops: readonly Op[], successors: Successors): Vacancy[] {
  if (state.listed) return [];
  return successors.replaced.value.flatMap(old => {
    const leave = lastLeave(state, ops, old);
    const hasJustLeft = leave && timeOf(leave.hlc) >= required(successors.of(old), 'succession').time - HANDOVER_MS;
    if (!roleOf(state, old) && !hasJustLeft) return [];
    const chain = successors.chain(old);
    const next = required(chain.at(-1), 'key');
    if (successors.of(next) || chain.slice(1).some(one => state.byUser.has(one))) return [];
    const admins = chain.slice(0, -1).map(one => required(successors.of(one), 'succession').confirmedBy);
    const role = roleOf(state, old) ?? required(membershipsOf(state, old).at(-1), 'membership').role;
    return { old, next, role, confirmedBy: admins.every(Boolean) ? admins.at(-1) : undefined };
  });
}
