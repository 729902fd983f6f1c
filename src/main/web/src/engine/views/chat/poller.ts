import type { Cancel } from '../../base/environment';
import type { Session } from '../../sync/session';

/** Repeats a request with exponential backoff. Requests never overlap. */
export class Poller {
  private cancel: Cancel | undefined;
  private due = Infinity;
  private isRunning = false;

  constructor(
    private readonly session: Pick<Session, 'env' | 'background'>,
    private readonly poll: () => Promise<void>,
    private delayMs: number,
    private readonly maxDelayMs: number,
  ) {
    this.restart(delayMs);
  }

  /** Restarts the backoff at a delay. A poll that is due sooner is not postponed. */
  restart(delayMs: number): void {
    const { env } = this.session;
    this.delayMs = delayMs;
    if (this.due <= env.monotonic() + delayMs) return;
    this.stop();
    this.due = env.monotonic() + delayMs;
    this.cancel = env.after(delayMs, () => {
      this.due = Infinity;
      this.restart(Math.min(2 * this.delayMs, this.maxDelayMs));
      this.pollNow();
    });
  }

  pollNow(): void {
    if (this.isRunning) return;
    this.isRunning = true;
    this.session.background(this.poll().finally(() => (this.isRunning = false)));
  }

  stop(): void {
    this.cancel?.();
  }
}
