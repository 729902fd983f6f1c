/** Compares and fetches all chats in the background: the open one first, then the newest. Only the leader tab does it. */
import { computed, effect, type ReadonlySignal } from '@preact/signals';
import type { ChatId, Time } from '../../model';
import { reportIfUnexpected } from '../base/errors';
import { pacer } from '../base/pace';
import { computedFor, computedList } from '../base/signals';
import { DAY, MINUTE } from '../base/time';
import { whileDue } from '../base/while-due';
import { hlcOf } from '../protocol/cursors';
import { timeOf } from '../protocol/records';
import { addCovered } from '../store/coverage';
import type { Status } from '../store/status';
import { type History, MAX_COMPARED, type Wanted } from './history';
import { floorOf, isComplete, syncedFrom } from './history-state';
import { hasCode } from './node/api';
import { isTemporary } from './node/problems';
import type { Session } from './session';

/** Each page is one transaction, for which the user's own writes may have to wait. A chat's first page is short. */
const PAGE = 250;
const FIRST_PAGE = 20;

/** How often a page that stays open notes that it has everything. */
const NOTE_EVERY_MS = 10 * MINUTE;

export class Backfill {
  /** From when on a chat is still to be compared; undefined if nothing is left to do. */
  private readonly wantedFrom = computedFor((id): Time | undefined => {
    const chat = this.session.store.tables.chat.get(id)!;
    if ((!chat.peer && !chat.role) || chat.joinLost) return undefined;
    const floor = floorOf(this.session, chat);
    // Of a request, the device keeps up to date what it has. The rest waits until the user opens it.
    const isWhole = chat.peer === this.session.self || this.isAccepted(id) || this.openChat() === id;
    const since = isWhole || !chat.oldest ? floor : Math.max(floor, timeOf(chat.oldest));
    const isDone = isWhole || chat.oldest ? isComplete(this.session, chat, since) : syncedFrom(this.session, chat);
    return isDone ? undefined : since;
  });

  /** The chats that may lack messages. Every tab knows them. */
  readonly unfinished = computedList(() =>
    this.session.store.tables.chat.ids.value.filter(id => this.wantedFrom(id).value !== undefined),
  );

  /**
   * @param isAccepted reads signals
   * @param openChat the chat that this tab shows; reads a signal
   */
  constructor(
    private readonly session: Session,
    private readonly history: History,
    private readonly isAccepted: (chat: ChatId) => boolean,
    private readonly openChat: () => ChatId | undefined,
  ) {}

  /** Returns how to stop. */
  start(status: ReadonlySignal<Status>, isFull: ReadonlySignal<boolean>): () => void {
    const canFetch = computed(() => status.value.state === 'live' && !isFull.value);
    const hasEverything = computed(
      () =>
        canFetch.value &&
        !status.value.catchingUp &&
        this.session.store.tables.node.get('current')?.listed === true &&
        this.unfinished.value.length === 0,
    );
    const isDue = computed(() => canFetch.value && this.unfinished.value.length > 0);
    const stops = [whileDue(this.session, isDue, signal => this.fetchAll(signal)), this.noteCoverage(hasEverything)];
    return () => stops.forEach(stop => stop());
  }

  /** Goes on until only chats are left that have failed. Returns whether none has. */
  private async fetchAll(signal: AbortSignal): Promise<boolean> {
    const { env, store } = this.session;
    const failed = new Set<ChatId>();
    for (let due; !signal.aborted && (due = this.inOrder().filter(({ id }) => !failed.has(id))).length > 0;) {
      const { id } = due[0]!;
      const compared = due.filter(one => this.history.needsComparing(one.id)).slice(0, MAX_COMPARED);
      try {
        if (compared[0]?.id === id) await this.history.compare(compared);
        else {
          const limit = syncedFrom(this.session, store.tables.chat.at(id).peek()!) ? PAGE : FIRST_PAGE;
          const page = await this.history.step(
            due[0]!,
            limit,
            pacer(env, () => store.db.activity.settled()),
          );
          // A hostile node could send empty pages for ever.
          if (page?.next && page.messages.length === 0) failed.add(id);
        }
      } catch (e) {
        if (e instanceof DOMException) throw e; // The device's storage has failed.
        reportIfUnexpected(env, e);
        failed.add(id);
        if (hasCode(e, 'rate_limited') || (compared[0]?.id === id && isTemporary(e))) break;
      }
    }
    return failed.size === 0;
  }

  /** Strangers come last, so that they cannot delay the others. */
  private inOrder(): Wanted[] {
    const all = this.unfinished.peek().map(id => {
      const chat = this.session.store.tables.chat.at(id).peek()!;
      const from = syncedFrom(this.session, chat);
      const rank = id === this.openChat() ? 0 : chat.peer === this.session.self || this.isAccepted(id) ? 1 : 2;
      return {
        id,
        since: this.wantedFrom(id).peek()!,
        rank,
        isBegun: Number(from !== undefined),
        time: from ? timeOf(hlcOf(from)) : chat.time,
      };
    });
    return all.sort((a, b) => a.rank - b.rank || a.isBegun - b.isBegun || b.time - a.time);
  }

  /** While the device has all that the node keeps, it notes the period of that. */
  private noteCoverage(hasEverything: ReadonlySignal<boolean>): () => void {
    const { api, env, store, background } = this.session;
    const note = (): void => {
      const [now, days] = [env.now(), store.messageDays.peek()];
      if (!api.isClockWrong)
        background(addCovered(store, [{ from: days ? Math.max(0, now - days * DAY) : 0, to: now }]));
    };
    return effect(() => {
      if (!hasEverything.value) return undefined;
      queueMicrotask(note);
      return env.every(NOTE_EVERY_MS, note);
    });
  }
}
