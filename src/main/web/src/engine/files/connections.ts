/** Shares a browser's few connections between files, and leaves some for messages. */
import { type Environment, sleep } from '../environment';

/** Browsers open six connections to a node. The event stream has one, and texts need another. */
const MAX_REQUESTS = 4;
/** So a picture always finds a connection beside a large transfer. */
const MAX_BULK_REQUESTS = 3;

/** A file up to this size is no bulk transfer. */
export const SMALL_FILE_BYTES = 8 * 1024 * 1024;

export class Connections {
  private readonly urgent: (() => void)[] = [];
  private readonly bulk: (() => void)[] = [];
  private running = 0;
  private runningBulk = 0;

  /** Runs a request when its turn has come. Of urgent ones the latest goes first: it is the one on the screen. */
  async use<T>(isUrgent: boolean, request: () => Promise<T>): Promise<T> {
    await new Promise<void>(start => {
      (isUrgent ? this.urgent : this.bulk).push(start);
      this.startNext();
    });
    try {
      return await request();
    } finally {
      this.running--;
      if (!isUrgent) this.runningBulk--;
      this.startNext();
    }
  }

  private startNext(): void {
    while (this.running < MAX_REQUESTS) {
      let start = this.urgent.pop();
      if (!start && this.runningBulk < MAX_BULK_REQUESTS && (start = this.bulk.shift())) this.runningBulk++;
      if (!start) return;
      this.running++;
      start();
    }
  }
}

/** Works on a few items at a time, in their order. After a failure it starts no more, and waits for the others. */
export async function severalAtOnce<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  const failures: unknown[] = [];
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < items.length && failures.length === 0) await work(items[next++]!).catch(e => failures.push(e));
  };
  await Promise.all(Array.from({ length: MAX_BULK_REQUESTS }, worker));
  if (failures.length > 0) throw failures[0];
}

const FIRST_PAUSE_MS = 250;
const LONGEST_PAUSE_MS = 30_000;

/** Waits longer after each failure, and at least `leastMs`. An abort ends the wait. */
export function backOff(env: Environment, failures: number, signal: AbortSignal, leastMs = 0): Promise<void> {
  return sleep(env, Math.min(LONGEST_PAUSE_MS, Math.max(leastMs, FIRST_PAUSE_MS * 2 ** failures)), signal);
}
