package dev.parley.libp2p.host;

import dev.parley.base.Backoff;
import dev.parley.base.BoundedMap;
import dev.parley.libp2p.Loop;
import java.util.Map;

/// The exponential dial backoff of peers or addresses whose last dials failed.
final class DialBackoff<K> {

  /// The maximum number of tracked backoffs. The oldest is evicted, which ends it early.
  private static final int MAX_REMEMBERED = 4_096;

  private record Failures(int count, long until) {}

  private final Loop loop;
  private final Backoff backoff;
  private final Map<K, Failures> failures = new BoundedMap<>(MAX_REMEMBERED);

  DialBackoff(Loop loop, Backoff backoff) {
    this.loop = loop;
    this.backoff = backoff;
  }

  /// Milliseconds until the next attempt is allowed; 0 if it is allowed now.
  long remaining(K what) {
    Failures known = failures.get(what);
    return known == null ? 0 : Math.max(0, known.until - loop.now());
  }

  void failed(K what) {
    Failures known = failures.get(what);
    int count = known == null ? 0 : known.count;
    failures.put(
        what, new Failures(count + 1, loop.now() + backoff.jittered(count, loop.random())));
  }

  void succeeded(K what) {
    failures.remove(what);
  }

  /// Removes entries whose backoff ended long ago.
  void sweep() {
    long longAgo = loop.now() - backoff.maxMillis();
    failures.values().removeIf(each -> each.until < longAgo);
  }
}
