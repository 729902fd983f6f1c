package dev.parley.base;

/// A token bucket: allows a burst, and then a steady rate. The caller passes the time in
/// milliseconds, always from the same clock. Not thread-safe.
public final class TokenBucket {

  private static final long MILLIS = 1_000;

  private final long perSecond;
  private final long capacity;

  /// The tokens in thousandths, so that no fraction is lost between two calls; negative is a debt.
  private long level;

  private long filledAt;

  public TokenBucket(int perSecond, int burst, long now) {
    this.perSecond = perSecond;
    this.capacity = burst * MILLIS;
    this.level = capacity;
    this.filledAt = now;
  }

  public boolean tryTake(long now) {
    return tryTake(1, now);
  }

  /// Takes tokens if there are enough. A full bucket also allows more tokens than its capacity, and
  /// goes into debt.
  public boolean tryTake(int tokens, long now) {
    fill(now);
    if (level < Math.min(tokens * MILLIS, capacity)) {
      return false;
    }
    level -= tokens * MILLIS;
    return true;
  }

  /// Takes tokens even if there are too few, and returns the milliseconds until the debt is repaid.
  public long takeInAdvance(int tokens, long now) {
    fill(now);
    level -= tokens * MILLIS;
    return level >= 0 ? 0 : (-level + perSecond - 1) / perSecond;
  }

  /// Whether the bucket is full, and so equal to a new one.
  public boolean isFull(long now) {
    fill(now);
    return level == capacity;
  }

  private void fill(long now) {
    // Caps the elapsed time at the time needed to fill the bucket, so the product cannot overflow.
    long passed = Math.min(Math.max(0, now - filledAt), (capacity - level) / perSecond + 1);
    level = Math.min(capacity, level + passed * perSecond);
    filledAt = now;
  }
}
