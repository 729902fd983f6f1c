/** Detects missing predecessors of the displayed messages. */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { ChatId, MessageId } from '../../model';
import { sleep } from '../base/environment';
import { TEXT } from '../protocol/content';
import { gapBefore } from '../protocol/conversation/gaps';
import { IN_TRANSIT_MS, withRecheck } from '../store/chat-state';
import type { Previous } from '../protocol/items';
import type { Message } from '../store/documents';
import type { Messages } from '../store/messages/messages';
import { shownOf } from '../store/messages/shown';
import type { Status } from '../store/status';
import { floorOf, isComplete, syncedFrom } from '../sync/history-state';
import type { Session } from '../sync/session';

/** The grace period before a gap is reported, since replication can reorder messages. */
const GRACE_MS = 1_500;
interface Parts {
  readonly session: Session;
  readonly messages: Messages;
  readonly status: ReadonlySignal<Status>;
}

export class Gaps {
  /** Maps each missing message to the message that references it. */
  private readonly missing = signal<ReadonlyMap<MessageId, MessageId>>(new Map());
  private readonly stops: (() => void)[];
  private readonly closing = new AbortController();
  private isChecking = false;
  private isDue = false;
  private hasCompared = false;

  /** The messages before which one is missing. */
  readonly before: ReadonlySignal<ReadonlySet<MessageId>> = computed(() => new Set(this.missing.value.values()));

  constructor(
    private readonly chat: ChatId,
    private readonly shown: ReadonlySignal<readonly Message[]>,
    private readonly parts: Parts,
  ) {
    const { store } = parts.session;
    const isUpToDate = computed(() => parts.status.value.state === 'live' && !parts.status.value.catchingUp);
    const synced = computed(() => syncedFrom(parts.session, store.tables.chat.getRequired(chat)));
    this.stops = [
      effect(() => {
        if (!isUpToDate.value || synced.value === undefined || shown.value.length === 0) return;
        // Subscribe to all events: one may delete a missing message without changing any stored one.
        if (this.missing.value.size > 0) store.tables.node.get('current');
        this.isDue = true;
        if (!this.isChecking) parts.session.background(this.checkWhileDue());
      }),
      store.onMessages(({ added }) => {
        const left = [...this.missing.peek()].filter(([id]) => !added.some(one => one.id === id));
        if (left.length < this.missing.peek().size) this.missing.value = new Map(left);
      }),
    ];
  }

  close(): void {
    this.closing.abort();
    this.stops.forEach(stop => stop());
  }

  private async checkWhileDue(): Promise<void> {
    this.isChecking = true;
    try {
      while (this.isDue && !this.closing.signal.aborted) {
        this.isDue = false;
        const messages = this.shown.peek();
        await sleep(this.parts.session.env, GRACE_MS, this.closing.signal);
        if (!this.closing.signal.aborted) await this.check(messages);
      }
    } finally {
      this.isChecking = false;
    }
  }

  private async check(messages: readonly Message[]): Promise<void> {
    const facts = await this.parts.messages.loadFacts(this.chat);
    const { db, tables } = this.parts.session.store;
    const known = new Set(messages.map(({ id }) => id));
    const found = new Map<MessageId, MessageId>();
    for (const message of messages.filter(({ type }) => type === TEXT)) {
      const view = shownOf(tables.chat.peekRequired(this.chat), message, facts, this.parts.session.env.now());
      if (!view) continue;
      const gapWith = (changes: Message['changes'] = []): Previous | undefined =>
        gapBefore(
          message,
          view,
          id => known.has(id),
          () => changes,
          facts,
          this.parts.session.env.now(),
        );
      const gap = gapWith();
      if (!gap || !this.isExpected(gap) || (await this.has(gap))) continue;
      if (!gapWith(await db.waitingChanges(tables.chat.requiredNumber(this.chat), gap.id))) continue;
      known.add(gap.id);
      found.set(gap.id, message.id);
    }
    if (found.size > 0 && !this.hasCompared) {
      // Resync first, since the node may have the missing message. The end of the resync triggers another check.
      this.hasCompared = true;
      return void (await tables.chat.change(this.chat, old => old && withRecheck(old)));
    }
    if (`${[...found]}` !== `${[...this.missing.peek()]}`) this.missing.value = found;
  }

  private async has({ id }: Previous): Promise<boolean> {
    const { db, tables } = this.parts.session.store;
    return (await db.message(tables.chat.requiredNumber(this.chat), id)) !== undefined;
  }

  /** Whether this device has fetched all messages of that time, and the user has not deleted the chat since. */
  private isExpected({ ts }: Previous): boolean {
    const chat = this.parts.session.store.tables.chat.peekRequired(this.chat);
    const earliest = ts - IN_TRANSIT_MS;
    return (
      (!chat.deleted || chat.deleted.time < earliest) &&
      ts >= floorOf(this.parts.session, chat) &&
      isComplete(this.parts.session, chat, earliest)
    );
  }
}
