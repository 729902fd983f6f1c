package dev.parley.libp2p.gossipsub;

import dev.parley.base.BoundedMap;
import dev.parley.libp2p.keys.PeerId;
import java.util.Map;

/// The prune backoffs of a topic: which peers must not be grafted, and until when. They outlast a
/// connection.
final class Backoffs {

  /// The cap on a PRUNE backoff, since a peer could request up to 2^64 seconds.
  static final long MAX_SECONDS = 3_600;

  /// The maximum number of tracked backoffs; beyond it the oldest is evicted.
  static final int MAX_PEERS = 4_096;

  private final Map<PeerId, Long> until = new BoundedMap<>(MAX_PEERS);

  /// Sets a backoff, unless there is a longer one.
  void add(PeerId peer, long now, long millis) {
    long end = now + Math.clamp(millis, 0, MAX_SECONDS * 1_000);
    until.merge(peer, end, Math::max);
  }

  /// Converts a peer's unsigned seconds to milliseconds.
  static long millis(long unsignedSeconds) {
    boolean large = Long.compareUnsigned(unsignedSeconds, MAX_SECONDS) > 0;
    return (large ? MAX_SECONDS : unsignedSeconds) * 1_000;
  }

  /// Rounds a backoff up to whole seconds, since 0 on the wire means the default.
  static long wholeSeconds(long millis) {
    return (millis + 999) / 1_000 * 1_000;
  }

  boolean isActive(PeerId peer, long now) {
    return remaining(peer, now) > 0;
  }

  /// Returns a peer's remaining backoff, or 0.
  long remaining(PeerId peer, long now) {
    Long end = until.get(peer);
    return end == null ? 0 : Math.max(0, end - now);
  }

  void expire(long now) {
    until.values().removeIf(end -> end <= now);
  }

  int size() {
    return until.size();
  }
}
