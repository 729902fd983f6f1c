package dev.parley.compat.demos.server;

import java.time.Duration;

/// A fixed-window rate limiter, whose window starts with the first attempt.
final class AttemptWindow {

  private final long lengthNanos;
  private long beganAt;
  private int attempts;

  AttemptWindow(Duration length) {
    this.lengthNanos = length.toNanos();
  }

  /// Counts an attempt, unless the window already has `most`.
  ///
  /// @return 0 if the attempt is allowed, otherwise the nanoseconds until the next one is
  long take(int most, long now) {
    if (isOver(now)) {
      beganAt = now;
      attempts = 0;
    }
    if (attempts >= most) {
      return beganAt + lengthNanos - now;
    }
    attempts++;
    return 0;
  }

  /// Whether the window is empty or has expired, so that it can be removed.
  boolean isOver(long now) {
    return attempts == 0 || now - beganAt >= lengthNanos;
  }
}
