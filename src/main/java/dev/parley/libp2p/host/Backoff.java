package dev.parley.libp2p.host;

import dev.parley.base.BoundedMap;
import dev.parley.libp2p.Loop;
import java.util.Map;

/** Exponential backoff: after each failure the pause doubles, until a success ends it. */
final class Backoff<K> {

  /** The oldest failure is evicted first; its backoff then ends early. */
  private static final int MAX_REMEMBERED = 4_096;

  /** Enough for every sensible maximum. */
  private static final int MAX_DOUBLINGS = 30;

  private record Failures(int count, long until) {}

  private final Loop loop;
  private final long firstMillis;
  private final long longestMillis;
  private final Map<K, Failures> failures = new BoundedMap<>(MAX_REMEMBERED);

  Backoff(Loop loop, long firstMillis, long longestMillis) {
    this.loop = loop;
    this.firstMillis = firstMillis;
    this.longestMillis = longestMillis;
  }

  /** Milliseconds until the next attempt is allowed; 0 if it is allowed now. */
  long remaining(K what) {
    Failures known = failures.get(what);
    return known == null ? 0 : Math.max(0, known.until - loop.now());
  }

  void failed(K what) {
    Failures known = failures.get(what);
    int count = known == null ? 0 : known.count;
    boolean longest = firstMillis >= longestMillis >> count;
    long most = longest ? longestMillis : firstMillis << count;
    // Half of the pause is random, so that hosts which failed together don't retry together.
    long delay = most / 2 + (long) (loop.random().nextDouble() * (most - most / 2));
    failures.put(what, new Failures(Math.min(count + 1, MAX_DOUBLINGS), loop.now() + delay));
  }

  void succeeded(K what) {
    failures.remove(what);
  }

  /** Removes entries whose pause ended long ago. */
  void sweep() {
    long longAgo = loop.now() - longestMillis;
    failures.values().removeIf(each -> each.until < longAgo);
  }
}
