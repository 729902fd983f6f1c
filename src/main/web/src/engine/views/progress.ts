/** How far this device is with fetching its chats. It derives from the stored chats, so every tab knows it. */
import { computed } from '@preact/signals';
import type { ChatId, Fetching, Period, Time } from '../../model';
import { timeOf } from '../protocol/records';
import type { Session } from '../sync/session';
import { computedFor, computedList } from '../base/signals';
import type { Conversations } from './conversations';
import { hlcOf, rangesOf } from '../backfill/backlog';
import { dismissMissing, untoldPeriod } from '../store/coverage';

export class Progress {
  /** The time of the newest message that a chat may lack. */
  private readonly lacksBefore = computedFor((id): Time | undefined => {
    const [newest] = rangesOf(this.tables.chat.get(id)!);
    return newest && timeOf(hlcOf(newest.before));
  });

  private readonly accepted = computedList(() =>
    this.tables.chat.ids.value.filter(id => this.conversations.listOf(id).value === 'accepted'),
  );

  /** The accepted chats that lack messages. */
  readonly unfinished = computedList(() => this.accepted.value.filter(id => this.lacksBefore(id).value !== undefined));
  readonly isListed = computed(() => this.tables.node.get('current')?.listed === true);
  readonly isDone = computed(() => this.isListed.value && this.unfinished.value.length === 0);
  readonly fetching = computed(() => this.of(this.accepted.value));

  constructor(
    private readonly session: Session,
    private readonly conversations: Conversations,
  ) {}

  private get tables() {
    return this.session.store.tables;
  }

  /** The progress of some chats; undefined if nothing is left to fetch. Requests count as done. */
  of(chats: readonly ChatId[]): Fetching | undefined {
    const unfinished = new Set(this.unfinished.value);
    const left = chats.filter(id => unfinished.has(id));
    if (left.length === 0) return undefined;
    const reached = left.reduce((newest, id) => Math.max(newest, this.lacksBefore(id).value!), 0);
    return { done: chats.length - left.length, of: chats.length, reached };
  }

  get missing(): Period | undefined {
    return untoldPeriod(this.session.store);
  }

  dismissMissing(): void {
    this.session.background(dismissMissing(this.session.store));
  }
}
