/** Shares a browser's few connections between files, and leaves some for messages. */
import { SLICE_BYTES } from '../../../file-format';

/** Of whole pieces. Without HTTP/2 a browser has six connections: the event stream has one, and texts need another. */
const MAX_REQUESTS = 4;
/** So a picture always finds a connection beside a large transfer. */
export const MAX_BULK_REQUESTS = 3;
/** A small request is over after one round trip, so several take the place of one whole piece. */
export const MAX_SMALL_REQUESTS = 24;
const SMALL_PER_PIECE = MAX_SMALL_REQUESTS / MAX_REQUESTS;

/** A file up to this size is no bulk transfer. */
export const SMALL_FILE_BYTES = 8 * 1024 * 1024;

interface Waiting {
  readonly bytes: number;
  /** @param weight as how many small requests it counts */
  start(weight: number): void;
}

export class Connections {
  private readonly urgent: Waiting[] = [];
  private readonly bulk: Waiting[] = [];
  private running = 0;
  private runningBulk = 0;
  /** A node holds a request for a piece that it lacks. So after a failure, no request counts as small. */
  private hasFailed = false;

  /** Runs a request when its turn has come. Of urgent ones the latest goes first: it is the one on the screen. */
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
