package dev.parley.node.store.db;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/// How long records waited for their commit, in the last one to two minutes. Thread-safe.
final class CommitTimes {

  private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long MAX_MICROS = 60_000_000;
  private static final int DIGITS = 2;

  private final LongSupplier nanoTime;
  private Histogram recent = new Histogram(MAX_MICROS, DIGITS);
  private Histogram previous = new Histogram(MAX_MICROS, DIGITS);
  private long windowStart;

  CommitTimes(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.windowStart = nanoTime.getAsLong();
  }

  synchronized void add(long nanos) {
    rotate();
    recent.recordValue(Math.min(MAX_MICROS, TimeUnit.NANOSECONDS.toMicros(nanos)));
  }

  /// A percentile in microseconds, 0 if there was no commit.
  synchronized long percentile(double percentile) {
    rotate();
    Histogram both = previous.copy();
    both.add(recent);
    return both.getValueAtPercentile(percentile);
  }

  private void rotate() {
    long passed = nanoTime.getAsLong() - windowStart;
    if (passed < WINDOW_NANOS) {
      return;
    }
    Histogram older = previous;
    older.reset();
    previous = recent;
    recent = older;
    if (passed >= 2 * WINDOW_NANOS) {
      previous.reset();
    }
    windowStart += passed;
  }
}
