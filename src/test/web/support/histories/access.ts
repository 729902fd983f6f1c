/**
 * Decides from a device's ops whether the device may let an account read. The resolver only says which ops are
 * authorized. What a removal revokes is decided here, so that a defect in the resolver's rule cannot hide itself.
 */
import type { Op } from 'engine/protocol/group';
import { isLimited } from 'engine/protocol/records';
import { Graph } from 'engine/protocol/rules/graph';
import { resolved } from 'engine/protocol/rules/resolve';
import type { Address } from 'model';

/** The cases in which the protocol lets a removed account read, although no admin has added it again. */
export type KeyException =
  | 'the removed admin is senior'
  | 'an admin’s add is concurrent with the removal'
  | 'the link was created after the removal'
  | 'the listed group’s node signed the removal';

export type Readmission = KeyException | 'readmitted';

/**
 * The ops of one group or roster on a device, sampled before and after a request. Removals are taken from the first
 * sample and adds from the second, so an op that races with the request never causes a finding.
 */
export class Access {
  private readonly graph: Graph;

  constructor(
    private readonly before: readonly Op[],
    private readonly after: readonly Op[],
  ) {
    this.graph = new Graph(after);
  }

  /** Returns the leaves and the authorized removals of an account. */
  removalsOf(account: Address): Op[] {
    return opsOn(this.before, 'remove', account).filter(
      op => op.author === account || (isAuthorized(op, this.before) && isAuthorized(op, this.after)),
    );
  }

  /** Returns the adds and joins of an account that may have been authorized at the time of the request. */
  addsOf(account: Address): Op[] {
    const isNew = ({ op_id }: Op) => !resolved(this.before)?.complete.has(op_id);
    return [...opsOn(this.after, 'create', account), ...opsOn(this.after, 'add', account)].filter(
      op => isNew(op) || isAuthorized(op, this.before) || isAuthorized(op, this.after),
    );
  }

  /** Returns why the target of a removal may read again, or undefined if the removal holds. */
  readmissionAfter(removal: Op): Readmission | undefined {
    const reasons = this.addsOf(removal.target).flatMap(add => this.readmissionBy(add, removal) ?? []);
    return reasons.includes('readmitted') ? 'readmitted' : reasons[0];
  }

  private readmissionBy(add: Op, removal: Op): Readmission | undefined {
    if (removal.author === removal.target) return this.descendsFrom(removal, add) ? undefined : 'readmitted';
    if (this.descendsFrom(removal, add))
      return this.isSenior(add, removal.author) ? 'the removed admin is senior' : undefined;
    const link = this.after.find(op => isLimited(op.role) && op.target === add.author && add.prev?.includes(op.op_id));
    if (!link) return this.descendsFrom(add, removal) ? 'readmitted' : 'an admin’s add is concurrent with the removal';
    const { listed, create } = resolved(this.after)!;
    if (listed) return removal.author === create.author ? 'the listed group’s node signed the removal' : undefined;
    return this.descendsFrom(link, removal) ? 'the link was created after the removal' : undefined;
  }

  private isSenior(add: Op, remover: Address): boolean {
    const age = ({ op_id }: Op) => this.graph.indexOf.get(op_id)!;
    return add.role === 'admin' && this.addsOf(remover).some(other => other.role === 'admin' && age(add) < age(other));
  }

  private descendsFrom(op: Op, ancestor: Op): boolean {
    const index = this.graph.indexOf.get(ancestor.op_id);
    return index !== undefined && this.graph.named(op).some(i => i === index || this.graph.isAfter(i, index));
  }
}

const isAuthorized = ({ op_id }: Op, ops: readonly Op[]): boolean => resolved(ops)?.authorized.has(op_id) ?? false;

const opsOn = (ops: readonly Op[], type: Op['op'], account: Address): Op[] =>
  ops.filter(({ op, role, target }) => op === type && !isLimited(role) && target === account);
