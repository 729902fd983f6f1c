/**
 * Finds the dead invite links and departed admins of a group or roster. The group rules ignore expiry and use limits,
 * and a former admin can sign backdated ops. A hostile node can admit people through either until an admin signs a
 * terminator. Only verified ops are used, since such a node would not report these cases.
 */
import type { Address, Time } from '../../../model';
import { required } from '../../base/errors';
import { append } from '../../base/lists';
import { HOUR } from '../../base/time';
import { type Grant, type GroupState, membershipsOf, type Op, roleOf } from '../../protocol/group';
import { timeOf } from '../../protocol/records';
import { authorizeAdminOps, removesOrDemotes, type Authorities } from '../../protocol/rules/admins';
import { Graph } from '../../protocol/rules/graph';
import { authorizeLimitedOps } from '../../protocol/rules/limited';
import { hasFlag, limitIn, Term } from '../../protocol/terms';
import type { Change } from '../../sync/op-sender';

/**
 * The grace period for joins to replicate from other nodes, since a revocation invalidates those that it has not seen.
 */
const GRACE_MS = HOUR;

export interface Task {
  readonly change: Omit<Change, 'kind'>;
  /** The ops that the new op must reference in addition to the heads. */
  readonly after: readonly string[];
  readonly dueSince: Time;
}

export class HousekeepingPlan {
  private readonly graph: Graph;
  private readonly authorities: Authorities;
  /** The invitations that no admin has terminated. */
  private readonly links: Grant[];
  /** The authorized joins of each link, the earliest first. */
  private readonly joins = new Map<string, Grant[]>();
  private readonly named: ReadonlySet<string>;
  /** The adds of current and former admins that can still authorize ops, the most senior first. */
  private readonly authorizingAdds: Grant[];

  /** @param isOut whether a key is out of the network */
  constructor(
    ops: readonly Op[],
    private readonly state: GroupState,
    private readonly now: Time,
    private readonly isOut: (key: Address) => boolean,
  ) {
    this.graph = new Graph(ops);
    this.authorities = authorizeAdminOps(this.graph);
    const { adds } = authorizeLimitedOps(this.graph, this.authorities);
    this.links = state.grants.filter(
      one => one.role === 'invitation' && !required(adds.get(this.indexOf(one)), 'link').terminators.length,
    );
    for (const join of state.grants.filter(({ byLink }) => byLink).sort((a, b) => Number(a.from - b.from)))
      append(this.joins, required(this.opOf(join).prev?.[0], 'parent'), join);
    this.named = new Set(ops.flatMap(({ op_id, prev = [] }) => (state.authorized.has(op_id) ? prev : [])));
    this.authorizingAdds = state.grants.filter(one => one.role === 'admin' && !this.hasTerminator(one));
  }

  /** A former admin whose authority no current admin is senior enough to terminate. The only remedy is a new group. */
  get departedSenior(): Address | undefined {
    const senior = this.authorizingAdds[0];
    return senior?.endedBy && senior.user;
  }

  tasksOf(admin: Address): Task[] {
    const rank = this.authorizingAdds.findIndex(({ user, endedBy }) => user === admin && !endedBy);
    return [
      ...this.linkTasks(),
      ...this.authorizingAdds.slice(rank).flatMap(junior => this.terminateAdmin(admin, junior)),
    ];
  }

  private indexOf({ add }: Grant): number {
    return required(this.graph.indexOf.get(add), 'op');
  }

  private opOf(grant: Grant): Op {
    return this.graph.opAt(this.indexOf(grant));
  }

  /** Whether a senior admin has revoked an add as admin, or has signed an op after the admin's resignation. */
  private hasTerminator(grant: Grant): boolean {
    const { endedBy, user } = grant;
    if (endedBy?.author !== user) return endedBy !== undefined;
    const { graph, authorities } = this;
    const add = this.indexOf(grant);
    const leave = graph.indexOf.get(endedBy.op_id);
    const ends = (op: Op, i: number): boolean =>
      (leave !== undefined && graph.isAfter(i, leave)) ||
      (op.target === user && removesOrDemotes(op) && graph.isAfter(i, add));
    return graph.ops.findLast((op, i) => (authorities[i] ?? add) < add && ends(op, i)) !== undefined;
  }

  /** Returns the time of an HLC timestamp, or 0 if it is far in the future, so that it cannot postpone a task. */
  private clampedTime(hlc: bigint): Time {
    const time = timeOf(String(hlc));
    return time > this.now + GRACE_MS ? 0 : time;
  }

  private unreferencedJoins(links: readonly Grant[]): string[] {
    return links.flatMap(link => this.joins.get(link.add) ?? []).flatMap(({ add }) => (this.named.has(add) ? [] : add));
  }

  /** Plans the revocation of dead links. A revocation terminates all adds of a key, so it waits until none is valid. */
  private linkTasks(): Task[] {
    const byKey = new Map<Address, Grant[]>();
    this.links.forEach(link => append(byKey, link.user, link));
    return [...byKey]
      .map(([target, adds]): Task => ({
        change: { op: 'remove', target, role: 'invitation' },
        after: this.unreferencedJoins(adds),
        dueSince: Math.max(...adds.map(add => this.endOf(add))) + GRACE_MS,
      }))
      .filter(({ dueSince }) => dueSince <= this.now);
  }

  /** When a link has ended, or will expire. */
  private endOf(link: Grant): Time {
    const op = this.opOf(link);
    // A poster admits nobody without approval, so it outlives its limits and its author.
    const isPoster =
      this.state.create.kind === 'network' && !link.byLink && hasFlag(op, Term.approval) && !hasFlag(op, Term.forNodes);
    if (isPoster) return link.until === undefined ? Infinity : this.clampedTime(link.until);
    const usedUp = [link, ...(this.joins.get(link.add) ?? [])][limitIn(op, Term.uses, 4)]?.from;
    const ends = [link.until, usedUp];
    if (roleOf(this.state, op.author) !== 'admin' || this.isOut(op.author))
      ends.push(membershipsOf(this.state, op.author).findLast(({ endedBy }) => endedBy)?.until ?? link.from);
    return Math.min(
      limitIn(op, Term.expires, 8),
      ...ends.flatMap(hlc => (hlc === undefined ? [] : this.clampedTime(hlc))),
    );
  }

  private terminateAdmin(self: Address, { user, endedBy: leave, until }: Grant): Task[] {
    if (!leave) return [];
    const dueSince = this.clampedTime(required(until, 'time'));
    if (this.state.complete.has(leave.op_id))
      return [{ change: { op: 'configure', target: self, role: 'member' }, after: [leave.op_id], dueSince }];
    // No op can descend from a leave whose ancestors are missing. A removal or demotion also terminates the admin's
    // links.
    const role = roleOf(this.state, user);
    const after = this.unreferencedJoins(this.links.filter(({ signer }) => signer === user));
    return role === 'admin'
      ? []
      : [{ change: { op: role ? 'add' : 'remove', target: user, role: 'member' }, after, dueSince }];
  }
}
