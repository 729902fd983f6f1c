/** Limits concurrent file requests, so that some of the browser's few connections stay free for messages. */
import { SLICE_BYTES } from '../../../file-format';

/**
 * The concurrency limit for full-size pieces. Without HTTP/2 a browser has six connections, of which the event stream
 * and text messages need two.
 */
const MAX_REQUESTS = 4;
/** Bulk transfers leave one connection free for pictures. */
export const MAX_BULK_REQUESTS = 3;
/** The concurrency limit for small requests, which is higher because each takes only one round trip. */
export const MAX_SMALL_REQUESTS = 24;
const SMALL_PER_PIECE = MAX_SMALL_REQUESTS / MAX_REQUESTS;

/** The largest file that is not treated as a bulk transfer. */
export const SMALL_FILE_BYTES = 8 * 1024 * 1024;

interface Waiting {
  readonly bytes: number;
  /** @param weight the request's cost, in units of small requests */
  start(weight: number): void;
}

export class Connections {
  private readonly urgent: Waiting[] = [];
  private readonly bulk: Waiting[] = [];
  private running = 0;
  private runningBulk = 0;
  /** After a failure no request counts as small, since a node holds a request open while the piece is missing. */
  private hasFailed = false;

  /** Runs a request once a slot is free. Urgent requests run in LIFO order, since the latest is the one on screen. */
  async use<T>(isUrgent: boolean, bytes: number, request: () => Promise<T>): Promise<T> {
    const weight = await new Promise<number>(start => {
      (isUrgent ? this.urgent : this.bulk).push({ bytes, start });
      this.startNext();
    });
    try {
      const result = await request();
      this.hasFailed = false;
      return result;
    } catch (e) {
      this.hasFailed = true;
      throw e;
    } finally {
      this.running -= weight;
      if (!isUrgent) this.runningBulk -= weight;
      this.startNext();
    }
  }

  private startNext(): void {
    while (this.running < MAX_SMALL_REQUESTS) {
      const isBulk = this.urgent.length === 0;
      if (isBulk && this.runningBulk >= MAX_BULK_REQUESTS * SMALL_PER_PIECE) return;
      const next = isBulk ? this.bulk.shift() : this.urgent.pop();
      if (!next) return;
      const weight = Math.ceil(SMALL_PER_PIECE * (this.hasFailed ? 1 : Math.min(1, next.bytes / SLICE_BYTES)));
      this.running += weight;
      if (isBulk) this.runningBulk += weight;
      next.start(weight);
    }
  }
}
