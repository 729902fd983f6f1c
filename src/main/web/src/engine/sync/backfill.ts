/** Fetches all messages of the accepted chats in the background, the newest first. Only the leader tab does it. */
import { computed, effect, signal } from '@preact/signals';
import { type ChatId, Refusal, type Time } from '../../model';
import { isBefore, isUnplanned, rangesOf, withEarlier } from '../backfill/backlog';
import { reportIfUnexpected } from '../base/errors';
import { DAY } from '../base/time';
import { whileDue } from '../base/while-due';
import { addCovered } from '../store/coverage';
import type { User } from '../user';
import { ApiError } from './node/api';

/** Each page is one transaction, for which the user's own writes may have to wait. */
const PAGE = 250;
/** The list comes first. But if it takes longer, or keeps failing, the chats that it has brought are fetched. */
const LIST_PATIENCE_MS = 10_000;
/** How often a page that stays open notes that it has everything. */
const NOTE_EVERY_MS = 10 * 60_000;

/** Whether no later attempt can fetch a chat: the user has left it, or it is too large for the page. */
const isOutOfReach = (e: unknown): boolean =>
  (e instanceof ApiError && e.code === 'not_member') || (e instanceof Refusal && e.problem.code === 'group_too_large');

export class Backfill {
  /** A node that is catching up would pass off a part of a chat as all of it. */
  private readonly canFetch = computed(() => {
    const { state, catchingUp } = this.user.status.value;
    return state === 'live' && !catchingUp && !this.user.room.isFull.value;
  });
  private readonly hasWaitedForList = signal(false);
  /** When the node last confirmed the connection. After a sleep, the status can be out of date for a while. */
  private readonly connectedAt = signal<Time>(0);
  private readonly unplanned = computed(() =>
    this.user.progress.isListed.value ? this.chats.ids.value.filter(id => isUnplanned(this.chats.get(id)!)) : [],
  );
  private readonly hasEverything = computed(
    () => this.canFetch.value && this.user.progress.isDone.value && this.unplanned.value.length === 0,
  );

  constructor(private readonly user: User) {}

  private get chats() {
    return this.user.session.store.tables.chat;
  }

  /** The chats that can be fetched now. What is fetched during a deletion would be missing after its undo. */
  private get due(): ChatId[] {
    return this.user.progress.unfinished.value.filter(id => !this.chats.get(id)!.deleting);
  }

  run(end: AbortSignal): void {
    if (end.aborted) return;
    const { session, progress } = this.user;
    const isDue = computed(
      () => this.canFetch.value && (progress.isListed.value || this.hasWaitedForList.value) && this.due.length > 0,
    );
    const stops = [
      this.watchConnection(),
      whileDue(
        session,
        computed(() => this.canFetch.value && this.unplanned.value.length > 0),
        () => this.plan(),
      ),
      whileDue(session, isDue, signal => this.fetchAll(signal)),
      this.watchCoverage(),
    ];
    end.addEventListener('abort', () => stops.forEach(stop => stop()));
  }

  private watchConnection(): () => void {
    return effect(() => {
      this.hasWaitedForList.value = false;
      if (!this.canFetch.value) return undefined;
      this.connectedAt.value = this.user.session.env.now();
      return this.user.session.env.after(LIST_PATIENCE_MS, () => (this.hasWaitedForList.value = true));
    });
  }

  private async plan(): Promise<boolean> {
    const now = this.user.session.env.now();
    await this.chats.changeAll(new Map(this.unplanned.peek().map(id => [id, old => old && withEarlier(old, now)])));
    return true;
  }

  /** Goes on until only chats are left that have failed. Returns whether none has. */
  private async fetchAll(signal: AbortSignal): Promise<boolean> {
    const failed = new Set<ChatId>();
    while (!signal.aborted) {
      const next = this.due
        .filter(id => !failed.has(id))
        .map(id => ({ id, range: rangesOf(this.chats.at(id).peek()!)[0]! }))
        .sort((a, b) => (isBefore(a.range.before, b.range.before) ? 1 : -1))[0];
      if (!next) break;
      const { id, range } = next;
      try {
        const { wires, isLast } = await this.user.history.fetchRange(id, range, PAGE);
        // A hostile node could send empty pages for ever.
        if (wires.length === 0 && !isLast) failed.add(id);
      } catch (e) {
        if (e instanceof DOMException) throw e; // The device's storage has failed.
        reportIfUnexpected(this.user.session.env, e);
        if (isOutOfReach(e)) await this.giveUp(id);
        else failed.add(id);
        if (e instanceof ApiError && e.code === 'rate_limited') break;
      }
    }
    return failed.size === 0;
  }

  private async giveUp(id: ChatId): Promise<void> {
    await this.chats.change(id, old => (old?.backlog ? { ...old, backlog: { ...old.backlog, ranges: [] } } : old));
  }

  /** While the device has all that the node keeps, it notes the period of that. */
  private watchCoverage(): () => void {
    const { session, status } = this.user;
    const note = (): void => {
      const [now, days] = [session.env.now(), status.peek().messageDays];
      if (!session.api.isClockWrong)
        session.background(addCovered(session.store, [{ from: days ? Math.max(0, now - days * DAY) : 0, to: now }]));
    };
    let noted = 0;
    return effect(() => {
      if (!this.hasEverything.value) return undefined;
      if (noted !== this.connectedAt.value) queueMicrotask(note);
      noted = this.connectedAt.value;
      return session.env.every(NOTE_EVERY_MS, note);
    });
  }
}
