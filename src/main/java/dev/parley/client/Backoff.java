package dev.parley.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Exponential backoff with jitter between attempts to connect. Half of each delay is random, so
 * that the clients of a restarted node don't all reconnect at once.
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

  /** Records a lost connection. If it had been stable, the backoff starts from the beginning. */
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
