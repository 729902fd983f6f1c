package dev.parley.base;

/**
 * A token bucket: allows a burst, and then a steady rate. Times are milliseconds of one clock,
 * which the caller reads. Not safe for several threads.
 */
public final class TokenBucket {

  private static final long MILLIS = 1_000;

  private final long perSecond;
  private final long capacity;

  /** In thousandths, so that no part of a token is lost between two calls; negative is a debt. */
  private long level;

  private long filledAt;

  /** Begins full: with {@code burst} tokens. */
  public TokenBucket(int perSecond, int burst, long now) {
    this.perSecond = perSecond;
    this.capacity = burst * MILLIS;
    this.level = capacity;
    this.filledAt = now;
  }

  /** Takes one token if there is one. */
  public boolean tryTake(long now) {
    return tryTake(1, now);
  }

  /**
   * Takes tokens if they are there. A full bucket gives more than it holds, and is in debt then.
   */
  public boolean tryTake(int tokens, long now) {
    fill(now);
    if (level < Math.min(tokens * MILLIS, capacity)) {
      return false;
    }
    level -= tokens * MILLIS;
    return true;
  }

  /** Takes tokens even if they are not there, and returns how long it takes to pay the debt. */
  public long takeInAdvance(int tokens, long now) {
    fill(now);
    level -= tokens * MILLIS;
    return level >= 0 ? 0 : (-level + perSecond - 1) / perSecond;
  }

  /** Whether it is as good as a new one. */
  public boolean isFull(long now) {
    fill(now);
    return level == capacity;
  }

  private void fill(long now) {
    // After so long it is full anyway, and the product stays small.
    long passed = Math.min(Math.max(0, now - filledAt), (capacity - level) / perSecond + 1);
    level = Math.min(capacity, level + passed * perSecond);
    filledAt = now;
  }
}
