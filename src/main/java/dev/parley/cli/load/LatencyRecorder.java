package dev.parley.cli.load;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/// Counts responses and records latencies, measured from the time at which each request was due.
public final class LatencyRecorder {

  private static final long LONGEST_MICROS = 120_000_000;
  private static final int DIGITS = 3;
  private static final int STATUSES = 1_000;
  private static final int INTERVALS = 6;

  private final Histogram micros = new Histogram(LONGEST_MICROS, DIGITS);
  private final long[] byStatus = new long[STATUSES];
  private final SortedMap<String, Long> failures = new TreeMap<>();

  private long from = Long.MIN_VALUE;
  private long to = Long.MAX_VALUE;
  private long inWindow;
  private long[] successes = new long[0];
  private long allSuccesses;
  private long unanswered;
  private long bytes;

  /// Measures only between two times of [System#nanoTime].
  public void measure(long fromNanos, long toNanos) {
    from = fromNanos;
    to = toNanos;
    long seconds = TimeUnit.NANOSECONDS.toSeconds(to - from);
    successes = new long[Math.clamp(seconds, 1, INTERVALS)];
  }

  public void answered(long due, long now, int status, String errorCode, long bodyBytes) {
    boolean success = status >= 200 && status < 300;
    allSuccesses += success ? 1 : 0;
    if (now >= from && now < to) {
      inWindow++;
      if (success && successes.length > 0) {
        successes[(int) ((now - from) * successes.length / (to - from))]++;
      }
    }
    if (due < from || due >= to) {
      return;
    }
    byStatus[Math.min(status, STATUSES - 1)]++;
    bytes += bodyBytes;
    if (success) {
      micros.recordValue(Math.clamp((now - due) / 1_000, 0, LONGEST_MICROS));
    } else {
      failures.merge((status + " " + errorCode).strip(), 1L, Long::sum);
    }
  }

  public void unanswered(long due) {
    if (due >= from && due < to) {
      unanswered++;
      failures.merge("unanswered", 1L, Long::sum);
    }
  }

  /// Requests answered within the window, with any status.
  public long inWindow() {
    return inWindow;
  }

  /// Responses with 2xx per second, in each of up to six equal intervals of the window.
  Samples throughput() {
    return new Samples(
        Arrays.stream(successes)
            .mapToObj(count -> count * 1e9 * successes.length / (to - from))
            .toList());
  }

  /// Counts the refused requests by status and error code, and the unanswered ones.
  SortedMap<String, Long> failures() {
    return new TreeMap<>(failures);
  }

  /// Requests answered with 2xx, inside or outside the window.
  long allSuccesses() {
    return allSuccesses;
  }

  long unansweredCount() {
    return unanswered;
  }

  long count(int status) {
    return byStatus[status];
  }

  /// How many requests that were due in the window got which status.
  SortedMap<Integer, Long> statuses() {
    SortedMap<Integer, Long> seen = new TreeMap<>();
    for (int status = 0; status < STATUSES; status++) {
      if (byStatus[status] > 0) {
        seen.put(status, byStatus[status]);
      }
    }
    return seen;
  }

  long meanBodyBytes() {
    long answers = statuses().values().stream().mapToLong(Long::longValue).sum();
    return answers == 0 ? 0 : bytes / answers;
  }

  /// A latency percentile of successful requests, in microseconds.
  long percentile(double percentile) {
    return micros.getTotalCount() == 0 ? 0 : micros.getValueAtPercentile(percentile);
  }

  long max() {
    return micros.getMaxValue();
  }
}
