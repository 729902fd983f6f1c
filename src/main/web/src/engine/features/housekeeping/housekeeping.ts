/**
 * Signs the ops that a {@link HousekeepingPlan} finds due, and stores warnings for those that need the user's decision.
 */
import { type Address, type ChatId, Refusal, type Time } from '../../../model';
import { reportIfUnexpected } from '../../base/errors';
import { DAY } from '../../base/time';
import { TooComplex } from '../../protocol/rules/graph';
import { resolved } from '../../protocol/rules/resolve';
import type { Groups } from '../../sync/groups';
import { sendOps } from '../../sync/op-sender';
import type { Roster } from '../../sync/roster';
import type { Session } from '../../sync/session';
import { withJoinConfirmation, explained } from '../network/invitations';
import { HousekeepingPlan, type Task } from './plan';

const MAX_TASKS = 50;

export interface HousekeepingParts {
  readonly session: Session;
  readonly groups: Groups;
  readonly roster: Roster;
}

export class Housekeeping {
  constructor(
    private readonly parts: HousekeepingParts,
    private readonly id: ChatId,
    // The device's own time, so that a node cannot make a link expire early.
    private readonly now: Time = parts.session.env.clock.deviceNow(),
  ) {}

  /** Runs the due tasks, if any. Nothing is signed while the node is catching up, since it may be missing joins. */
  async run(): Promise<void> {
    const { api, env } = this.parts.session;
    let plan = await this.plan();
    if (plan?.tasks.length) {
      const { network } = await api.node(true);
      if (!network.catching_up && env.clock.agrees) await this.sign(false).catch(e => reportIfUnexpected(env, e));
      plan = await this.plan();
    }
    await this.storeWarnings(plan);
  }

  /** Runs the housekeeping at the user's request, whatever status the node reports. */
  confirm(): Promise<void> {
    return explained(this.parts.session.env, async () => {
      await this.sign(true);
      await this.storeWarnings(await this.plan());
    });
  }

  /** Computes the plan; undefined unless the user is an admin and the group's ops can be resolved. */
  private async plan() {
    const { session, roster } = this.parts;
    const { ops = [] } = (await session.store.tables.group.read(this.id)) ?? {};
    const state = resolved(ops);
    if (!state?.admins.includes(session.self)) return undefined;
    const { changes } = await roster.stored();
    try {
      const plan = new HousekeepingPlan(ops, state, this.now, key => changes?.isOut(key) === true);
      return { ops, state, tasks: plan.tasksOf(session.self), departedSenior: plan.departedSenior };
    } catch (e) {
      if (e instanceof TooComplex) return undefined;
      throw e;
    }
  }

  private async sign(isConfirmed: boolean): Promise<void> {
    const { session, groups, roster } = this.parts;
    await (this.id === roster.id ? roster.refresh() : groups.refresh(this.id));
    const tried = new Set<string>();
    const keyOf = ({ change, after }: Task): string => change.target + after[0];
    while (tried.size < MAX_TASKS) {
      // Plan again each time, since one op can complete several tasks.
      const plan = await this.plan();
      const task = plan?.tasks.find(one => !tried.has(keyOf(one)));
      if (!plan || !task) return;
      tried.add(keyOf(task));
      const change = { ...task.change, kind: plan.state.create.kind };
      // A node accepts the removal of somebody who has left only as an undo.
      const options = {
        ...withJoinConfirmation(session, isConfirmed),
        known: plan.ops,
        undo: change.op === 'remove' && change.role === 'member',
      };
      try {
        await options.beforeReferencing(task.after.length);
        const sent = await sendOps(session.api, this.id, [change], [...plan.state.heads, ...task.after], options);
        await groups.arrived(this.id, sent);
      } catch (e) {
        // A link with too many joins holds up no other task.
        if (!(e instanceof Refusal && e.problem.code === 'many_joins')) throw e;
      }
    }
  }

  private async storeWarnings(plan: { tasks: Task[]; departedSenior?: Address } | undefined): Promise<void> {
    const { env, store } = this.parts.session;
    const { tasks = [], departedSenior } = plan ?? {};
    const isHousekeepingOverdue =
      tasks.some(({ dueSince }) => !env.clock.agrees || dueSince + DAY <= this.now) || undefined;
    const chat = store.tables.chat.at(this.id).peek();
    if (chat && (chat.isHousekeepingOverdue !== isHousekeepingOverdue || chat.departedSenior !== departedSenior))
      await store.tables.chat.change(this.id, old => old && { ...old, isHousekeepingOverdue, departedSenior });
  }
}
