package dev.parley.client.http;

import dev.parley.base.Backoff;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/// The reconnection backoff: counts the failed attempts to reach a node, and computes the delay
/// before the next.
public final class RetryDelay {

  private static final Backoff BACKOFF = new Backoff(1_000, 30_000);
  private static final long STABLE_NANOS = Duration.ofMillis(BACKOFF.maxMillis()).toNanos();

  private int failures;
  private long connectedNanos;

  public void connected() {
    connectedNanos = System.nanoTime();
  }

  /// Records a lost connection. If it had been stable, the backoff starts from the beginning.
  public void lost() {
    failures = System.nanoTime() - connectedNanos > STABLE_NANOS ? 1 : failures + 1;
  }

  public void failed() {
    failures++;
  }

  /// The delay before the next attempt, 0 for the first.
  public long delayMs() {
    return failures == 0 ? 0 : BACKOFF.jittered(failures - 1, ThreadLocalRandom.current());
  }
}
