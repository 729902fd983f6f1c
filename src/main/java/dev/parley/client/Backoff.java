package dev.parley.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The exponentially growing delays between attempts to connect. Half of each is random, so that the
 * clients of a restarted node don't return together.
 */
final class Backoff {

  private static final long FIRST_MS = 1_000;
  private static final long LAST_MS = 30_000;
  private static final long STABLE_NANOS = Duration.ofMillis(LAST_MS).toNanos();

  private int failures;
  private long connectedNanos;

  void connected() {
    connectedNanos = System.nanoTime();
  }

  /** A connection is lost. One that lasted begins a new row of attempts. */
  void lost() {
    failures = System.nanoTime() - connectedNanos > STABLE_NANOS ? 1 : failures + 1;
  }

  void failed() {
    failures++;
  }

  /** The delay before the next attempt, 0 for the first. */
  long delayMs() {
    if (failures == 0) {
      return 0;
    }
    long delay = Math.min(LAST_MS, FIRST_MS << Math.min(failures - 1, 10));
    return delay - ThreadLocalRandom.current().nextLong(delay / 2);
  }
}
