/**
 * Buffers the events of one stream between `Sync`, which reads them, and `EventHandler`, which stores them in batches.
 * Each chat has its own queue, which avoids head-of-line blocking. The stored cursor advances only past committed
 * events, so delivery is at-least-once.
 */
import { required } from '../base/errors';
import { append } from '../base/lists';
import { nextTask } from '../base/pace';
import type { Session } from './session';

/** The maximum number of events per transaction. */
const BATCH = 250;

/** The backpressure threshold: above this many buffered characters, reading the stream pauses. */
const MAX_WAITING_CHARS = 16 << 20;

export interface Incoming {
  readonly type: string;
  readonly record: unknown;
}

/**
 * Stores a batch of events from one queue. Rejects only if they must be redelivered.
 * @param cursor returns the stream cursor to commit in the same transaction
 */
export type HandleEvents = (
  queue: string,
  events: readonly Incoming[],
  cursor: () => string | undefined,
) => Promise<void>;

interface Entry extends Incoming {
  readonly cursor: string;
  readonly chars: number;
  isStored: boolean;
}

export class Inbox {
  /** The buffered events in stream order, starting at the first uncommitted one. */
  private readonly entries: Entry[] = [];
  private readonly queues = new Map<string, Entry[]>();
  private readonly running = new Set<Promise<void>>();
  private chars = 0;
  /** The cursor up to which all events are committed. */
  private reached: string | undefined;
  private isSaving = false;
  private isClosed = false;

  /** @param failed is called if events could not be stored. The cursor then stays before them. */
  constructor(
    private readonly session: Session,
    private readonly take: HandleEvents,
    private readonly failed: () => void,
  ) {}

  /** Called when another stream takes over. Buffered events are still stored, but the cursor no longer advances. */
  close(): void {
    this.isClosed = true;
  }

  /** Enqueues an event that only advances the cursor. */
  pass(cursor: string): void {
    this.entries.push({ type: '', record: undefined, cursor, chars: 0, isStored: true });
    this.advance();
  }

  /** Enqueues an event. For backpressure, it resolves only when the buffer has room for the next. */
  async add(queue: string, event: Incoming, cursor: string, chars: number): Promise<void> {
    const entry = { ...event, cursor, chars, isStored: false };
    const isRunning = this.queues.has(queue);
    this.entries.push(entry);
    this.chars += chars;
    append(this.queues, queue, entry);
    if (!isRunning) this.start(queue);
    while (this.chars > MAX_WAITING_CHARS) await Promise.race(this.running);
  }

  private start(queue: string): void {
    const work = this.drain(queue);
    const ended = work.catch(this.failed).finally(() => this.running.delete(ended));
    this.running.add(ended);
    this.session.background(work);
  }

  private async drain(queue: string): Promise<void> {
    const waiting = required(this.queues.get(queue), 'queue');
    let batch: Entry[] = [];
    try {
      // Yield first, so that events that arrive together form one batch.
      await nextTask();
      while ((batch = waiting.splice(0, BATCH)).length > 0) {
        const taken = new Set(batch);
        await this.take(queue, batch, () => this.cursorAfter(taken));
        for (const entry of batch) entry.isStored = true;
        this.release(batch);
        this.advance();
      }
    } finally {
      this.queues.delete(queue);
      this.release([...batch, ...waiting]);
    }
  }

  private release(entries: readonly Entry[]): void {
    for (const { chars } of entries) this.chars -= chars;
  }

  /** The cursor that would hold if these entries were stored too. */
  private cursorAfter(taken: ReadonlySet<Entry>): string | undefined {
    const open = this.entries.findIndex(entry => !entry.isStored && !taken.has(entry));
    const last = open < 0 ? this.entries.at(-1) : this.entries[open - 1];
    return this.isClosed ? undefined : (last?.cursor ?? this.reached);
  }

  private advance(): void {
    const open = this.entries.findIndex(({ isStored }) => !isStored);
    this.reached = this.entries.splice(0, open < 0 ? Infinity : open).at(-1)?.cursor ?? this.reached;
    const { node } = this.session.store.tables;
    if (this.isSaving || this.isClosed || !this.reached || this.reached === node.at('current').peek()?.cursor) return;
    this.isSaving = true;
    // Cursor updates are coalesced until the transaction starts.
    const saved = node.change('current', old => {
      this.isSaving = false;
      return old && !this.isClosed ? { ...old, cursor: this.reached } : old;
    });
    this.session.background(saved.finally(() => (this.isSaving = false)));
  }
}
