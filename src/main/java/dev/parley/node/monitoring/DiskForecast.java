package dev.parley.node.monitoring;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Predicts when the disk will be full, if free space keeps shrinking as in the last week.
final class DiskForecast {

  private static final long SAMPLE_MS = TimeUnit.MINUTES.toMillis(30);
  private static final long WEEK_MS = TimeUnit.DAYS.toMillis(7);

  /// The minimum history for a forecast. Compaction makes free space fluctuate over shorter
  /// periods.
  static final long MIN_SPAN_MS = TimeUnit.HOURS.toMillis(6);

  private record Sample(long ms, long freeBytes) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  /// Adds a sample of the free space; keeps one every half hour.
  void add(long nowMs, long freeBytes) {
    if (!samples.isEmpty() && nowMs < samples.getLast().ms()) {
      // The clock was set back.
      samples.clear();
    }
    if (samples.isEmpty() || nowMs - samples.getLast().ms() >= SAMPLE_MS) {
      samples.add(new Sample(nowMs, freeBytes));
    }
    while (nowMs - samples.getFirst().ms() > WEEK_MS) {
      samples.remove();
    }
  }

  /// Milliseconds until there are only `minFreeBytes`; null if unknown or never.
  @Nullable Long fullInMs(long nowMs, long freeBytes, long minFreeBytes) {
    if (freeBytes < minFreeBytes) {
      return 0L;
    }
    if (samples.isEmpty()) {
      return null;
    }
    Sample first = samples.getFirst();
    long span = nowMs - first.ms();
    long shrunk = first.freeBytes() - freeBytes;
    if (span < MIN_SPAN_MS || shrunk <= 0) {
      return null;
    }
    return (long) ((double) (freeBytes - minFreeBytes) / shrunk * span);
  }
}
