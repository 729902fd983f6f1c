package dev.parley.base;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Limits how often a recurring problem is logged. Thread-safe.
public final class LogThrottle {

  private final long intervalNanos;
  private final AtomicLong quietUntil = new AtomicLong(System.nanoTime());

  public LogThrottle(Duration interval) {
    intervalNanos = interval.toNanos();
  }

  public static LogThrottle oncePerMinute() {
    return new LogThrottle(Duration.ofMinutes(1));
  }

  /// Returns whether to log now. If so, it returns false for the following interval.
  public boolean tryAcquire() {
    long now = System.nanoTime();
    long until = quietUntil.get();
    return now - until >= 0 && quietUntil.compareAndSet(until, now + intervalNanos);
  }
}
