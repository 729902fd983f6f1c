/** Shares a browser's few connections between files, and leaves some for messages. */

/** Browsers open six connections to a node. The event stream has one, and texts need another. */
const MAX_REQUESTS = 4;
/** So a picture always finds a connection beside a large transfer. */
export const MAX_BULK_REQUESTS = 3;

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
