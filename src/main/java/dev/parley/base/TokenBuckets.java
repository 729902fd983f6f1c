package dev.parley.base;

/// One token bucket for each key. With too many keys, the least recently used one is evicted.
public final class TokenBuckets<K> {

  private final int perSecond;
  private final int burst;
  private final BoundedMap<K, TokenBucket> buckets;

  public TokenBuckets(int perSecond, int burst, int maxKeys) {
    this.perSecond = perSecond;
    this.burst = burst;
    this.buckets = new BoundedMap<>(maxKeys);
  }

  /// Takes a token of the key's bucket if there is one; time is in milliseconds.
  public boolean tryTake(K key, long now) {
    return tryTake(key, 1, now);
  }

  public boolean tryTake(K key, int tokens, long now) {
    return bucketOf(key, now).tryTake(tokens, now);
  }

  /// Takes tokens from the key's bucket unconditionally, going into debt if necessary.
  public void takeInAdvance(K key, int tokens, long now) {
    bucketOf(key, now).takeInAdvance(tokens, now);
  }

  private TokenBucket bucketOf(K key, long now) {
    return buckets.computeIfAbsent(key, _ -> new TokenBucket(perSecond, burst, now));
  }

  /// Removes full buckets, since they are equal to new ones.
  public void sweep(long now) {
    buckets.values().removeIf(bucket -> bucket.isFull(now));
  }
}
