/**
 * Onboarding: after an approval, the admin's device joins the newcomer to the groups for everyone, and grants her their
 * shared keys. The newcomers are stored before the approval is sent, and each step is idempotent, so an interrupted run
 * can be repeated.
 */
import type { Address, ChatId } from '../../../model';
import { reportOrRethrow } from '../../base/errors';
import { forEachConcurrently } from '../../base/lists';
import { Queue } from '../../base/queue';
import { resolved } from '../../protocol/rules/resolve';
import type { KeySharer } from '../../sync/e2ee/key-sharer';
import type { Groups } from '../../sync/groups';
import { isComplete } from '../../sync/history-state';
import { hasCode } from '../../sync/node/api';
import { isDailyLimit, isTemporary } from '../../sync/node/problems';
import type { People } from '../../sync/people';
import type { Roster } from '../../sync/roster';
import type { Session } from '../../sync/session';
import { MAX_GROUPS_FOR_EVERYONE, postListedJoin } from '../listed/listing';

const AT_ONCE = 4;

interface Parts {
  readonly session: Session;
  readonly people: People;
  readonly roster: Roster;
  readonly groups: Groups;
  readonly keySharer: KeySharer;
}

/** Serializes the runs of an approval and of the background job, which would otherwise grant each key twice. */
const queues = new WeakMap<Session, Queue>();

/** Onboards the stored newcomers who are in the roster. Returns false if it must run again. */
export function onboard(parts: Parts): Promise<boolean> {
  const queue = queues.get(parts.session) ?? new Queue();
  queues.set(parts.session, queue);
  return queue.run(() => new OnboardingRun(parts).run());
}

class OnboardingRun {
  private isFinished = true;

  constructor(private readonly parts: Parts) {}

  private get tables() {
    return this.parts.session.store.tables;
  }

  async run(): Promise<boolean> {
    const { roster, people } = this.parts;
    const { onboarding = [] } = this.tables.network.at('current').peek() ?? {};
    if (onboarding.length === 0) return true;
    const verified = await roster.verify();
    const approved = onboarding.filter(one => verified.isMember(one));
    await this.attempt(people.askAll(approved));
    if (!this.isFinished) return false;
    // A bot's operator chooses its groups.
    const newcomers = approved.filter(one => !people.at(one).peek().bot);
    const groups = newcomers.length > 0 ? verified.groupsForEveryone.slice(0, MAX_GROUPS_FOR_EVERYONE) : [];
    // All joins come first, since only texts after a join count as unread.
    for (const id of groups) await this.join(id, newcomers);
    for (const id of groups) await this.attempt(this.grantKeys(id, newcomers));
    if (this.isFinished)
      await this.tables.network.change('current', old => ({
        ...old,
        onboarding: old?.onboarding?.filter(one => !approved.includes(one)),
      }));
    return this.isFinished;
  }

  private async join(id: ChatId, newcomers: readonly Address[]): Promise<void> {
    // The node refuses those who have left or are banned, unless it has lost that op in a restore.
    const state = resolved((await this.tables.group.read(id))?.ops ?? []);
    const due = newcomers.filter(one => !state?.byUser.has(one));
    await forEachConcurrently(due, AT_ONCE, one => this.attempt(postListedJoin(this.parts.session, id, one)));
  }

  private async grantKeys(id: ChatId, newcomers: readonly Address[]): Promise<void> {
    const { session, groups, keySharer } = this.parts;
    if (!this.tables.chat.at(id).peek()?.role) return;
    await groups.refresh(id);
    const chat = this.tables.chat.peekRequired(id);
    if (!chat.role || !chat.listed || !chat.history) return;
    // A key may be granted only once it has decrypted a message, so the backfill can yield more keys.
    if (!isComplete(session, chat)) this.isFinished = false;
    await forEachConcurrently(newcomers, AT_ONCE, one => this.attempt(keySharer.give(chat, one)));
  }

  /** Isolates a step's failure. After a permanent one, the newcomer's device joins and requests the keys itself. */
  private attempt(step: Promise<void>): Promise<void> {
    return step.catch(e => {
      reportOrRethrow(this.parts.session.env, e);
      if ((isTemporary(e) && !isDailyLimit(e)) || hasCode(e, 'moved_on', 'group_busy')) this.isFinished = false;
    });
  }
}
