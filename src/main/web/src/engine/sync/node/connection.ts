/** Reconnects with exponential backoff. */
import { type Environment, withJitter } from '../../base/environment';
import { reportIfUnexpected } from '../../base/errors';

const INITIAL_BACKOFF_MS = 1_000;
const MAX_BACKOFF_MS = 30_000;
/** The maximum backoff while the node denies the user access, which lasts until an admin adds the user. */
export const MAX_REFUSED_BACKOFF_MS = 300_000;
/** The idle timeout. The node sends something every 30 seconds. */
const SILENCE_MS = 40_000;

/** Runs one connection until it ends; calls `heard` whenever data arrives from the node. */
type Connect = (signal: AbortSignal, heard: () => void) => Promise<void>;

export class Connection {
  private wake = (): void => undefined;
  /** Whether `retry` was called while an attempt was running. */
  private hurried = false;
  /** The delay with which `restart` has ended the running attempt, which is then no failure. */
  private restartAfterMs: number | undefined;
  /** Whether the running attempt has received data. */
  private isOpen = false;
  private stop = (): void => undefined;

  constructor(
    private readonly env: Environment,
    private readonly connect: Connect,
    /** Called when the connection is lost. It may return a maximum backoff that overrides the default. */
    private readonly lost: (e: unknown) => number | undefined,
  ) {}

  /** Stays connected until `end`. */
  async run(end: AbortSignal): Promise<void> {
    let pause = INITIAL_BACKOFF_MS;
    while (!end.aborted) {
      const began = this.env.now();
      this.hurried = this.isOpen = false;
      this.restartAfterMs = undefined;
      let longest = MAX_BACKOFF_MS;
      try {
        await this.once(end);
      } catch (e) {
        if (end.aborted || this.restartAfterMs !== undefined) reportIfUnexpected(this.env, e);
        else longest = this.lost(e) ?? longest;
      }
      pause = this.env.now() - began > SILENCE_MS ? INITIAL_BACKOFF_MS : Math.min(longest, 2 * pause);
      const delay = this.restartAfterMs ?? (this.hurried ? 0 : withJitter(pause, this.env.random));
      if (delay > 0 && !end.aborted) await this.wait(delay, end);
    }
  }

  /** Connects at once, for example because the device has a network again. */
  retry(): void {
    this.hurried = true;
    this.wake();
  }

  /** Closes a connection that a failed request has shown to be dead, and reconnects. */
  renew(): void {
    if (this.isOpen) this.stop();
  }

  /** Replaces the connection or the running attempt. */
  restart(afterMs = 0): void {
    this.restartAfterMs = afterMs;
    this.stop();
    this.wake();
  }

  private async once(end: AbortSignal): Promise<void> {
    const connection = new AbortController();
    const stop = (): void => connection.abort();
    this.stop = stop;
    end.addEventListener('abort', stop);
    let cancelTimer = this.env.after(SILENCE_MS, stop);
    try {
      await this.connect(connection.signal, () => {
        this.isOpen = true;
        cancelTimer();
        cancelTimer = this.env.after(SILENCE_MS, stop);
      });
    } finally {
      stop();
      cancelTimer();
      end.removeEventListener('abort', stop);
    }
  }

  private wait(ms: number, end: AbortSignal): Promise<void> {
    return new Promise(resolve => {
      const cancelTimer = this.env.after(ms, () => this.wake());
      this.wake = () => {
        cancelTimer();
        end.removeEventListener('abort', this.wake);
        resolve();
      };
      end.addEventListener('abort', this.wake);
    });
  }
}
