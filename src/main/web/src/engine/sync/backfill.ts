/**
 * Syncs the history of all chats in the background: the open chat first, then the most recent. Runs only in the leader
 * tab.
 */
import { computed, effect, type ReadonlySignal } from '@preact/signals';
import type { ChatId, Time } from '../../model';
import { reportOrRethrow, required } from '../base/errors';
import { pacer } from '../base/pace';
import { computedFor, computedList } from '../base/signals';
import { DAY, MINUTE } from '../base/time';
import { retryWhileDue } from '../base/retry';
import { hlcOf } from '../protocol/cursors';
import { timeOf } from '../protocol/records';
import { require } from '../protocol/wire';
import { noteInSync } from '../store/coverage';
import type { Status } from '../store/status';
import { type History, MAX_COMPARED, type Wanted } from './history';
import { floorOf, isComplete, syncedFrom } from './history-state';
import { hasCode } from './node/api';
import { isTemporary } from './node/problems';
import type { Session } from './session';

/** The page sizes. Each page is one transaction, which can delay the user's own writes. */
const PAGE = 250;
const FIRST_PAGE = 20;

/** How many chats fetch a page at the same time. */
const PAGES_AT_ONCE = 4;
const FIRST_PAGES_AT_ONCE = 16;

/** How often a tab that stays open records that its history is complete. */
const NOTE_EVERY_MS = 10 * MINUTE;

interface Due extends Wanted {
  readonly rank: number;
  /** Whether the chat has its first page. */
  readonly isBegun: boolean;
}

export class Backfill {
  /** The time from which a chat still has to be synced; undefined if it is complete. */
  private readonly wantedFrom = computedFor((id): Time | undefined => {
    const chat = this.session.store.tables.chat.getRequired(id);
    if ((!chat.peer && !chat.role) || chat.joinLost) return undefined;
    const floor = floorOf(this.session, chat);
    // For a chat request, only the stored range is kept in sync. The rest waits until the user opens it.
    const isWhole = chat.peer === this.session.self || this.isAccepted(id) || this.openChat() === id;
    const since = isWhole || !chat.oldest ? floor : Math.max(floor, timeOf(chat.oldest));
    const isDone = isWhole || chat.oldest ? isComplete(this.session, chat, since) : syncedFrom(this.session, chat);
    return isDone ? undefined : since;
  });

  /** The chats whose backfill is incomplete. Available in every tab. */
  readonly unfinished = computedList(() =>
    this.session.store.tables.chat.ids.value.filter(id => this.wantedFrom(id).value !== undefined),
  );

  /**
   * @param isAccepted must be reactive
   * @param openChat returns the chat that this tab shows; must be reactive
   */
  constructor(
    private readonly session: Session,
    private readonly history: History,
    private readonly isAccepted: (chat: ChatId) => boolean,
    private readonly openChat: () => ChatId | undefined,
  ) {}

  /**
   * Starts the backfill, and returns a stop function.
   * @param mustWait whether the storage is full, or the chat list is being fetched
   */
  start(status: ReadonlySignal<Status>, mustWait: ReadonlySignal<boolean>): () => void {
    const canFetch = computed(() => status.value.state === 'live' && !mustWait.value);
    const hasEverything = computed(
      () =>
        canFetch.value &&
        !status.value.catchingUp &&
        this.session.store.tables.node.get('current')?.listed === true &&
        this.unfinished.value.length === 0,
    );
    const isDue = computed(() => canFetch.value && this.unfinished.value.length > 0);
    const stops = [
      retryWhileDue(this.session, isDue, signal => this.fetchAll(signal)),
      this.noteCoverage(hasEverything),
    ];
    return () => stops.forEach(stop => stop());
  }

  /** Fetches until each chat is complete or has failed. Returns whether all have succeeded. */
  private async fetchAll(signal: AbortSignal): Promise<boolean> {
    const failed = new Set<ChatId>();
    let mustPause = false;
    const fail = (id: ChatId, e: unknown): void => {
      reportOrRethrow(this.session.env, e);
      failed.add(id);
      mustPause ||= hasCode(e, 'rate_limited');
    };
    while (!signal.aborted && !mustPause) {
      const due = this.inOrder().filter(({ id }) => !failed.has(id));
      const first = due[0];
      if (!first) break;
      const compared = due.filter(({ id }) => this.history.needsComparing(id));
      if (compared[0] === first)
        await this.history.compare(compared.slice(0, MAX_COMPARED)).catch(e => {
          fail(first.id, e);
          mustPause ||= isTemporary(e);
        });
      else {
        const next = due.filter(
          one => one.rank === first.rank && one.isBegun === first.isBegun && !compared.includes(one),
        );
        const some = next.slice(0, first.isBegun ? PAGES_AT_ONCE : FIRST_PAGES_AT_ONCE);
        await Promise.all(some.map(one => this.fetchPage(one).catch(e => fail(one.id, e))));
      }
    }
    return failed.size === 0;
  }

  private async fetchPage(due: Due): Promise<void> {
    const { env, store } = this.session;
    const pause = pacer(env, () => store.db.activity.settled());
    const page = await this.history.step(due, due.isBegun ? PAGE : FIRST_PAGE, pause);
    // A hostile node could send empty pages for ever.
    require(!page?.next || page.messages.length > 0, 'an empty page');
  }

  /** Sorts the chats by priority. Those of strangers come last, so that they cannot starve the others. */
  private inOrder(): Due[] {
    const all = this.unfinished.peek().map(id => {
      const chat = this.session.store.tables.chat.peekRequired(id);
      const from = syncedFrom(this.session, chat);
      const rank = id === this.openChat() ? 0 : chat.peer === this.session.self || this.isAccepted(id) ? 1 : 2;
      return {
        id,
        since: required(this.wantedFrom(id).peek(), 'time'),
        rank,
        isBegun: from !== undefined,
        time: from ? timeOf(hlcOf(from)) : chat.time,
      };
    });
    return all.sort((a, b) => a.rank - b.rank || Number(a.isBegun) - Number(b.isBegun) || b.time - a.time);
  }

  /** Records the covered period for as long as the device has all messages that the node stores. */
  private noteCoverage(hasEverything: ReadonlySignal<boolean>): () => void {
    const { env, store, background } = this.session;
    const note = (): void => {
      const [now, days] = [env.now(), store.messageDays.peek()];
      if (env.clock.isCorrectable) background(noteInSync(store, days ? Math.max(0, now - days * DAY) : 0));
    };
    return effect(() => {
      if (!hasEverything.value) return undefined;
      queueMicrotask(note);
      return env.every(NOTE_EVERY_MS, note);
    });
  }
}
