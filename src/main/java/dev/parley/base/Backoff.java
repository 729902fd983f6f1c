package dev.parley.base;

import java.util.random.RandomGenerator;

/// Exponential backoff: the delay doubles with each retry, up to a maximum.
public record Backoff(long firstMillis, long maxMillis) {

  /// Returns the delay before a retry, in milliseconds.
  ///
  /// @param retries the number of earlier retries; 0 gives the first delay
  public long delay(int retries) {
    boolean overflows = retries >= Long.numberOfLeadingZeros(firstMillis);
    return overflows ? maxMillis : Math.min(maxMillis, firstMillis << retries);
  }

  /// Returns between half and all of the delay. The jitter keeps clients that failed together from
  /// retrying together.
  public long jittered(int retries, RandomGenerator random) {
    return jittered(retries, random.nextDouble());
  }

  /// Returns the jittered delay for a caller-supplied random number from 0 to 1.
  public long jittered(int retries, double chance) {
    long most = delay(retries);
    return most / 2 + (long) (chance * (most - most / 2));
  }
}
