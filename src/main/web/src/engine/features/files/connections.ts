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
  /** As how many small requests it counts. */
  readonly weight: number;
  start(): void;
}

export class Connections {
  private readonly urgent: Waiting[] = [];
  private readonly bulk: Waiting[] = [];
  private running = 0;
  private runningBulk = 0;

  /** Runs a request when its turn has come. Of urgent ones the latest goes first: it is the one on the screen. */
  async use<T>(isUrgent: boolean, bytes: number, request: () => Promise<T>): Promise<T> {
    const weight = Math.ceil(SMALL_PER_PIECE * Math.min(1, bytes / SLICE_BYTES));
    await new Promise<void>(start => {
      (isUrgent ? this.urgent : this.bulk).push({ weight, start });
      this.startNext();
    });
    try {
      return await request();
    } finally {
      this.running -= weight;
      if (!isUrgent) this.runningBulk -= weight;
      this.startNext();
    }
  }

  private startNext(): void {
    while (this.running < MAX_SMALL_REQUESTS) {
      let next = this.urgent.pop();
      if (!next && this.runningBulk < MAX_BULK_REQUESTS * SMALL_PER_PIECE && (next = this.bulk.shift()))
        this.runningBulk += next.weight;
      if (!next) return;
      this.running += next.weight;
      next.start();
    }
  }
}
