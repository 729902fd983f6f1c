/** Erases messages when their erasure is due. Runs in every tab, since browsers throttle timers in hidden tabs. */
import type { ChatId, MessageId, Time } from '../../model';
import type { Cancel } from '../base/environment';
import { tolerate } from '../base/errors';
import { isPurged } from '../protocol/conversation/chat-facts';
import type { Messages } from '../store/messages/messages';
import { viewOf } from '../store/messages/stored';
import type { Groups } from '../sync/groups';
import type { History } from '../sync/history';
import { hasCode, Unreachable } from '../sync/node/api';
import type { Roster } from '../sync/roster';
import type { Session } from '../sync/session';

/** The maximum timer delay. Timers are suspended while a device sleeps, so long waits are split. */
const LONGEST_WAIT_MS = 60_000;

export class Eraser {
  private next: Time = Infinity;
  private cancelTimer: Cancel | undefined;

  constructor(
    private readonly session: Session,
    private readonly groups: Groups,
    private readonly roster: Pick<Roster, 'id' | 'verify'>,
    private readonly messages: Messages,
    private readonly history: History,
    private readonly end: AbortSignal,
  ) {}

  /** Erases the due messages, and keeps doing so until `end` aborts. */
  async start(): Promise<void> {
    const stop = this.session.store.onMessages(({ due }) => due !== undefined && this.wakeAt(due));
    this.end.addEventListener('abort', () => {
      stop();
      this.cancelTimer?.();
    });
    await this.sweep();
  }

  private wakeAt(time: Time): void {
    if (time >= this.next || this.end.aborted) return;
    this.next = time;
    this.cancelTimer?.();
    this.cancelTimer = this.session.env.after(Math.max(0, time - this.session.env.clock.deviceNow()), () =>
      this.session.background(this.sweep()),
    );
  }

  private async sweep(): Promise<void> {
    const { api, env, store } = this.session;
    const { clock } = env;
    const { db, tables } = store;
    this.next = Infinity;
    // Schedule the next sweep first, in case this one fails.
    this.wakeAt(clock.deviceNow() + LONGEST_WAIT_MS);
    // Only the node can tell whether the device has slept, or its clock has jumped.
    if (clock.unconfirmedMs > 0 && ((await db.nextDue()) ?? Infinity) <= clock.deviceNow())
      await api.node(true).catch(tolerate(env));
    const now = clock.deviceNow();
    for (const [number, ids] of await db.due(clock.confirmedNow())) {
      const chat = tables.chat.ids.peek().find(id => tables.chat.numberOf(id) === number);
      // Another tab has just created the chat, and this tab does not know it yet.
      if (!chat) return;
      const unconfirmed = await this.messages.review(chat, ids);
      if (unconfirmed.length > 0) this.session.background(this.eraseForAdmins(chat, unconfirmed));
    }
    const due = (await db.nextDue()) ?? Infinity;
    this.wakeAt(due > now ? due : due + clock.unconfirmedMs);
  }

  /**
   * Erases messages that an admin has deleted, after checking that the deletion was not revoked or undone while this
   * device was offline. It retries while the node is unreachable, and a day after any other failure.
   */
  private async eraseForAdmins(chat: ChatId, ids: readonly MessageId[]): Promise<void> {
    try {
      if (this.roster.id) await this.roster.verify();
      await this.groups.current(chat);
      await this.history.resync(chat);
    } catch (e) {
      if (e instanceof Unreachable)
        this.session.env.after(LONGEST_WAIT_MS, () => {
          if (!this.end.aborted) this.session.background(this.eraseForAdmins(chat, ids));
        });
      if (!hasCode(e, 'not_member') && !hasCode(e, 'not_invited')) throw e;
      // A former member would miss a restore, and may return.
      return void (await this.messages.review(chat, await this.unrestorableAmong(chat, ids), true));
    }
    await this.messages.review(chat, ids, true);
  }

  private async unrestorableAmong(chat: ChatId, ids: readonly MessageId[]): Promise<MessageId[]> {
    const { env, store } = this.session;
    const facts = await this.messages.loadFacts(chat);
    const texts = await Promise.all(ids.map(id => store.db.message(store.tables.chat.requiredNumber(chat), id)));
    return texts.flatMap(text =>
      text && (isPurged(facts, text) || !viewOf(text, facts, env.clock.confirmedNow()).admin) ? text.id : [],
    );
  }
}
