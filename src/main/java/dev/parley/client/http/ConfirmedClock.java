package dev.parley.client.http;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// A conservative clock: the time that both the device's clock and its node's have reached.
/// Thread-safe.
final class ConfirmedClock {

  /// How far this clock may run ahead of the node's last reported time. The margin covers the Date
  /// header's one-second resolution and the response's transit time.
  private static final long TOLERANCE_MS = 2_000;

  private final InstantSource clock;
  private final long maxLagMs;
  private volatile Reading last = new Reading(0, 0);

  private record Reading(long deviceMs, long nodeMs) {}

  /// @param maxLag how far a dishonest or unreachable node can hold this clock back
  ConfirmedClock(InstantSource clock, Duration maxLag) {
    this.clock = clock;
    this.maxLagMs = maxLag.toMillis();
  }

  void update(Instant nodeTime) {
    last = new Reading(clock.millis(), nodeTime.toEpochMilli());
  }

  /// Whether a new response of the node could advance this clock.
  boolean isStale() {
    return Math.abs(clock.millis() - last.deviceMs) > TOLERANCE_MS / 2;
  }

  /// Returns how far the device's clock was behind the node's at the last response.
  Duration skew() {
    Reading reading = last;
    return Duration.ofMillis(reading.nodeMs - reading.deviceMs);
  }

  /// Returns how far a time is ahead of the node's clock; 0 if that is within the tolerance.
  long aheadOfNodeMs(long timeMs) {
    Reading reading = last;
    long aheadMs = timeMs - (reading.nodeMs + clock.millis() - reading.deviceMs);
    return aheadMs > TOLERANCE_MS ? aheadMs : 0;
  }

  long nowMs() {
    long deviceMs = clock.millis();
    return Math.max(deviceMs - maxLagMs, Math.min(deviceMs, last.nodeMs + TOLERANCE_MS));
  }
}
