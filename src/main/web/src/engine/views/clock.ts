import { signal } from '@preact/signals';
import type { Time } from '../../model';
import type { Cancel, Environment } from '../base/environment';

/** The maximum timer delay. Timers are suspended while a device sleeps, so long waits are split. */
const LONGEST_WAIT_MS = 60_000;

/** Lets computed signals depend on whether a time has come. */
export class Clock {
  private readonly ticks = signal(0);
  private next: Time = Infinity;
  private cancelTimer: Cancel | undefined;

  constructor(
    private readonly env: Environment,
    private readonly end: AbortSignal,
  ) {
    end.addEventListener('abort', () => this.cancelTimer?.());
  }

  isBefore(time: Time): boolean {
    if (time <= this.env.now()) return false;
    if (time < Infinity) this.watch(time);
    return true;
  }

  /** Recomputes the calling signal at a time, and periodically before and after it, since the clock may be corrected. */
  watch(time: Time): void {
    if (this.end.aborted) return;
    void this.ticks.value;
    void this.env.clock.skewMs.value;
    const now = this.env.now();
    const next = Math.min(time >= now ? time : Infinity, now + LONGEST_WAIT_MS);
    if (next < this.next) {
      this.next = next;
      this.cancelTimer?.();
      this.cancelTimer = this.env.after(next - now, () => {
        this.next = Infinity;
        this.ticks.value++;
      });
    }
  }
}
