package dev.parley.node.monitoring;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How much counters have grown in the last ten minutes.
final class RecentCounts {

  static final long WINDOW_MS = TimeUnit.MINUTES.toMillis(10);
  private static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);

  private static final long SAMPLE_MS = TimeUnit.SECONDS.toMillis(10);

  private final Deque<Observation> samples = new ArrayDeque<>();
  private @Nullable Observation last;

  void add(Observation now) {
    if (last != null && now.nowMs() < last.nowMs()) {
      // The clock was set back.
      samples.clear();
    }
    last = now;
    if (samples.isEmpty() || now.nowMs() - samples.getLast().nowMs() >= SAMPLE_MS) {
      samples.add(now);
    }
    while (now.nowMs() - samples.getFirst().nowMs() > WINDOW_MS) {
      samples.remove();
    }
  }

  long incidents(ToLongFunction<ErrorCounters> which) {
    return grown(observation -> which.applyAsLong(observation.incidents()));
  }

  long forgedRecords() {
    return grown(observation -> observation.network().sync().refused());
  }

  /// Returns the largest value of the last ten minutes.
  long max(ToLongFunction<Observation> value) {
    return Stream.concat(samples.stream(), Stream.ofNullable(last))
        .mapToLong(value)
        .max()
        .orElse(0);
  }

  /// Whether a condition holds now, and has held at each sample for at least this long.
  boolean hasHeld(long durationMs, Predicate<Observation> condition) {
    Observation now = requireNonNull(last);
    for (Observation sample : samples.reversed()) {
      if (!condition.test(sample)) {
        return false;
      }
      if (now.nowMs() - sample.nowMs() >= durationMs) {
        return condition.test(now);
      }
    }
    return false;
  }

  /// Whether a counter has grown in each half of the last ten minutes.
  boolean keepsGrowing(ToLongFunction<Observation> counter) {
    Observation now = requireNonNull(last);
    long first = counter.applyAsLong(samples.getFirst());
    long halfway =
        max(one -> now.nowMs() - one.nowMs() >= WINDOW_MS / 2 ? counter.applyAsLong(one) : 0);
    return first < halfway && halfway < counter.applyAsLong(now);
  }

  /// The growth of a counter, never negative: counters are reset when their component restarts.
  private long grown(ToLongFunction<Observation> counter) {
    long first = counter.applyAsLong(samples.getFirst());
    return Math.max(0, counter.applyAsLong(last) - first);
  }

  /// Messages stored in the last minute; null in the first minute.
  @Nullable Long messagesPerMinute() {
    if (last == null) {
      return null;
    }
    Observation before = null;
    for (Observation sample : samples) {
      if (last.nowMs() - sample.nowMs() >= MINUTE_MS) {
        before = sample;
      }
    }
    if (before == null) {
      return null;
    }
    long messages = Math.max(0, last.condition().messages() - before.condition().messages());
    return messages * MINUTE_MS / (last.nowMs() - before.nowMs());
  }
}
