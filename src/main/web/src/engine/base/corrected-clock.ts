/**
 * The device's clock, corrected by the skew to its node's. Nodes accept only signatures that are dated within 30 seconds
 * of their own time, so everything that the device signs or compares with a signed time uses this clock.
 */
import { signal } from '@preact/signals';
import { Refusal, type Time } from '../../model';
import { HOUR } from './time';

/** The largest correction, enough for a missed change to daylight saving time. It bounds what a dishonest node can do. */
export const MAX_CORRECTION_MS = 2 * HOUR;
/** The largest skew at which nodes still accept the device's own time, with a margin for the request's transit. */
const MAX_AGREEING_SKEW_MS = 20_000;
/** The resolution of the Date header. */
const RESOLUTION_MS = 1_000;
const TOLERANCE_MS = 2 * RESOLUTION_MS;

export class CorrectedClock {
  /** How far the device's clock is behind the node's, in milliseconds. */
  readonly skewMs = signal(0);
  /** The earlier of the device's and the node's time at the last comparison, as an offset from the monotonic clock. */
  private confirmedOffset = -Infinity;
  /** The device's time at the last comparison, as such an offset. */
  private comparedOffset = -Infinity;

  /** @param deviceNow the device's own wall clock, which no node can influence */
  constructor(
    readonly deviceNow: () => Time,
    private readonly monotonic: () => number,
  ) {}

  /** The node's time, or the device's if they are more than two hours apart. */
  now(): Time {
    return this.deviceNow() + (this.isCorrectable ? this.skewMs.peek() : 0);
  }

  /** The earlier of the device's and the node's time. A high-water mark needs it, since either clock may be put back. */
  earliestNow(): Time {
    return this.deviceNow() + Math.min(0, this.skewMs.peek());
  }

  /** The time for erasing messages, held back to what the node has confirmed so that a fast clock erases nothing early. */
  confirmedNow(): Time {
    return this.deviceNow() - this.unconfirmedMs;
  }

  /**
   * How far the device's clock is ahead of the time that the node has confirmed. It is limited, so a dishonest or
   * unreachable node cannot keep a message from being erased.
   */
  get unconfirmedMs(): number {
    const aheadMs = Math.round(this.deviceNow() - this.monotonic() - this.confirmedOffset);
    return aheadMs < TOLERANCE_MS ? 0 : Math.min(aheadMs, MAX_CORRECTION_MS);
  }

  /** Whether the device's clock may have been set since the last comparison. A sleep of the device looks the same. */
  get mayHaveJumped(): boolean {
    return Math.abs(this.deviceNow() - this.monotonic() - this.comparedOffset) >= TOLERANCE_MS;
  }

  get isCorrectable(): boolean {
    return Math.abs(this.skewMs.peek()) <= MAX_CORRECTION_MS;
  }

  /** Whether the node accepts the device's own time. */
  get agrees(): boolean {
    return Math.abs(this.skewMs.peek()) <= MAX_AGREEING_SKEW_MS;
  }

  /** The error that tells the user to set a clock. */
  refusal(): Refusal {
    return new Refusal({ code: 'clock', ms: this.skewMs.peek() });
  }

  /**
   * Compares the clocks when a response arrives. The skew changes only if the response contradicts it, so neither the
   * header's resolution nor a slow request makes the time jump.
   * @param sent the device's time when it sent the request
   * @param date the node's time in the response
   */
  compare(sent: Time, date: Time): void {
    const received = this.deviceNow();
    const [least, most] = [date - received, date + RESOLUTION_MS - sent];
    const isPossible = (skewMs: number): boolean => least - RESOLUTION_MS <= skewMs && skewMs <= most + RESOLUTION_MS;
    this.comparedOffset = received - this.monotonic();
    this.confirmedOffset = Math.min(received, date + RESOLUTION_MS) - this.monotonic();
    this.skewMs.value = [this.skewMs.peek(), 0].find(isPossible) ?? Math.round((least + most) / 2);
  }
}
