package dev.parley.libp2p.gossipsub;

/// The cache of seen message ids, by their hashes. It has two generations; the older one is dropped
/// as a whole after its lifetime or when there are too many. An id costs about 13 bytes.
final class SeenCache {

  private final long lifetimeMillis;
  private final int perGeneration;
  private LongSet young = new LongSet();
  private LongSet old = new LongSet();
  private long youngSince;

  SeenCache(long lifetimeMillis, int capacity, long now) {
    this.lifetimeMillis = lifetimeMillis;
    this.perGeneration = Math.max(1, capacity / 2);
    this.youngSince = now;
  }

  boolean contains(long hash) {
    return young.contains(hash) || old.contains(hash);
  }

  /// Adds an id. It is kept for at least the lifetime, unless the cache is full.
  void add(long hash, long now) {
    if (young.size() >= perGeneration) {
      turn(now);
    }
    young.add(hash);
  }

  void expire(long now) {
    if (now - youngSince >= lifetimeMillis) {
      turn(now);
    }
  }

  int size() {
    return young.size() + old.size();
  }

  private void turn(long now) {
    old = young;
    young = new LongSet();
    youngSince = now;
  }
}
