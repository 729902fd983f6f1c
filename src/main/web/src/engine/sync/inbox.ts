/**
 * The events of one stream that are not stored yet. Each chat has a queue of its own, so that none waits for another.
 * The stored cursor is the last one before which all events are stored.
 */
import { append } from '../base/lists';
import { nextTask } from '../base/pace';
import type { Session } from './session';

/** The most events of one transaction. */
const BATCH = 250;

/** Above this many characters of waiting events, the stream is not read any further. */
const MAX_WAITING_CHARS = 16 << 20;

export interface Incoming {
  readonly type: string;
  readonly record: unknown;
}

/**
 * Stores events of one queue. It fails only if they must come again.
 * @param cursor returns the cursor that holds once they are stored, for a transaction that can store both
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
  /** In the order of the stream, from the first one that is not stored. */
  private readonly entries: Entry[] = [];
  private readonly queues = new Map<string, Entry[]>();
  private readonly running = new Set<Promise<void>>();
  private chars = 0;
  /** The cursor before the first of the entries. */
  private reached: string | undefined;
  private isSaving = false;
  private isClosed = false;

  /** @param failed is called if events could not be stored. The cursor then stays before them. */
  constructor(
    private readonly session: Session,
    private readonly take: HandleEvents,
    private readonly failed: () => void,
  ) {}

  /** Another stream has taken over. What has arrived is still stored, but its cursors are not. */
  close(): void {
    this.isClosed = true;
  }

  /** Takes an event that only moves the cursor. */
  pass(cursor: string): void {
    this.entries.push({ type: '', record: undefined, cursor, chars: 0, isStored: true });
    this.advance();
  }

  /** Resolves when there is room for the next event. */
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
    const waiting = this.queues.get(queue)!;
    let batch: Entry[] = [];
    try {
      // The events that have arrived together share a batch.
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
    // The cursors that come until the transaction begins share it.
    const saved = node.change('current', old => {
      this.isSaving = false;
      return old && !this.isClosed ? { ...old, cursor: this.reached } : old;
    });
    this.session.background(saved.finally(() => (this.isSaving = false)));
  }
}
