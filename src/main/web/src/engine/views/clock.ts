import { signal } from '@preact/signals';
import type { Time } from '../../model';
import type { Cancel, Environment } from '../base/environment';

/** Timers stand still while a device sleeps, so a long wait is made of short ones. */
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
    const now = this.env.now();
    if (time <= now) return false;
    if (time === Infinity || this.end.aborted) return true;
    void this.ticks.value;
    const next = Math.min(time, now + LONGEST_WAIT_MS);
    if (next < this.next) {
      this.next = next;
      this.cancelTimer?.();
      this.cancelTimer = this.env.after(next - now, () => {
        this.next = Infinity;
        this.ticks.value++;
      });
    }
    return true;
  }
}
