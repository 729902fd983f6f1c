package dev.parley.node.store.db;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// How long commits and fsyncs block the writer. Unlike [CommitTimes], it sees a write that never
/// ends. The writer's thread times its writes, and any thread may read the result.
final class WriteDurations {

  private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final LongSupplier nanoTime;
  private boolean isWriting;
  private long startedAt;
  private long longest;
  private long longestEndedAt;

  WriteDurations(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  void time(Runnable write) {
    start();
    try {
      write.run();
    } finally {
      end();
    }
  }

  private synchronized void start() {
    isWriting = true;
    startedAt = nanoTime.getAsLong();
  }

  private synchronized void end() {
    long now = nanoTime.getAsLong();
    longest = longestNanos(now);
    if (longest == now - startedAt) {
      longestEndedAt = now;
    }
    isWriting = false;
  }

  /// Returns the duration of the longest write of the last minute, or of the one in progress.
  synchronized long longestMicros() {
    return TimeUnit.NANOSECONDS.toMicros(longestNanos(nanoTime.getAsLong()));
  }

  private long longestNanos(long now) {
    long finished = now - longestEndedAt < WINDOW_NANOS ? longest : 0;
    return Math.max(finished, isWriting ? now - startedAt : 0);
  }
}
