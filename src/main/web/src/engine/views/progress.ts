/** The backfill progress. It is derived from the stored chats, so every tab can compute it. */
import { computed } from '@preact/signals';
import type { ChatId, Fetching, Period, Time } from '../../model';
import { computedList } from '../base/signals';
import { hlcOf } from '../protocol/cursors';
import { timeOf } from '../protocol/records';
import { dismissMissing, undismissedPeriod } from '../store/coverage';
import type { Backfill } from '../sync/backfill';
import { syncedFrom } from '../sync/history-state';
import type { Session } from '../sync/session';
import type { Conversations } from './conversations';

export class Progress {
  private readonly accepted = computedList(() =>
    this.session.store.tables.chat.ids.value.filter(id => this.conversations.listOf(id).value === 'accepted'),
  );

  readonly fetching = computed(() => this.of(this.accepted.value));

  constructor(
    private readonly session: Session,
    private readonly conversations: Conversations,
    private readonly backfill: Backfill,
  ) {}

  /** The progress of some chats; undefined if nothing is left to fetch. */
  of(chats: readonly ChatId[]): Fetching | undefined {
    const unfinished = new Set(this.backfill.unfinished.value);
    const left = chats.filter(id => unfinished.has(id) && this.conversations.listOf(id).value === 'accepted');
    if (left.length === 0) return undefined;
    const reached = left.reduce((newest, id) => Math.max(newest, this.incompleteUpTo(id)), 0);
    return { done: chats.length - left.length, of: chats.length, reached };
  }

  /** The time up to which a chat's history may be incomplete. */
  private incompleteUpTo(id: ChatId): Time {
    const chat = this.session.store.tables.chat.getRequired(id);
    const from = syncedFrom(this.session, chat);
    return from ? timeOf(hlcOf(from)) : chat.time;
  }

  get missing(): Period | undefined {
    return undismissedPeriod(this.session.store);
  }

  dismissMissing(): void {
    this.session.background(dismissMissing(this.session.store));
  }
}
