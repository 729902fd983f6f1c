package dev.parley.base;

import java.util.random.RandomGenerator;

/** Exponential backoff: the delay doubles with each retry, up to a maximum. */
public record Backoff(long firstMillis, long maxMillis) {

  /**
   * @param retries how many delays came before this one; 0 gives the first delay
   */
  public long delay(int retries) {
    boolean overflows = retries >= Long.numberOfLeadingZeros(firstMillis);
    return overflows ? maxMillis : Math.min(maxMillis, firstMillis << retries);
  }

  /** Between half of the delay and all of it, so that those who failed together retry apart. */
  public long jittered(int retries, RandomGenerator random) {
    return jittered(retries, random.nextDouble());
  }

  /** The same for a random number from 0 to 1 that the caller has drawn. */
  public long jittered(int retries, double chance) {
    long most = delay(retries);
    return most / 2 + (long) (chance * (most - most / 2));
  }
}
