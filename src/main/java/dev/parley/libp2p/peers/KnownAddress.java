package dev.parley.libp2p.peers;

import dev.parley.libp2p.address.Multiaddr;
import java.util.Comparator;

/// An address of a peer, with its history of dials.
final class KnownAddress {

  /// The half-life of an address's failure count, since outages are usually temporary.
  private static final long FAILURE_HALF_LIFE_MILLIS = 10 * 60_000;

  private static final int MAX_FAILURES = 16;
  private static final long NEVER = Long.MIN_VALUE;

  final Multiaddr address;
  long expiresAt = NEVER;
  boolean fromPeer;
  private long reachedAt = NEVER;
  private long failedAt;
  private int failures;

  KnownAddress(Multiaddr address) {
    this.address = address;
  }

  void reached(long now) {
    reachedAt = now;
    failures = 0;
  }

  void failed(long now) {
    failures = Math.min(MAX_FAILURES, recentFailures(now) + 1);
    failedAt = now;
  }

  boolean wasReached() {
    return reachedAt != NEVER;
  }

  boolean isExpired(long now) {
    return expiresAt <= now;
  }

  /// The eviction rank; addresses that were only reported are removed first.
  int evictionRank() {
    return wasReached() ? 2 : fromPeer ? 1 : 0;
  }

  /// Order for dialling: no recent failures, then reached last, then reported by the peer itself.
  static Comparator<KnownAddress> bestFirst(long now) {
    return Comparator.comparingInt((KnownAddress known) -> known.recentFailures(now))
        .thenComparing(known -> known.reachedAt, Comparator.reverseOrder())
        .thenComparing(known -> known.fromPeer, Comparator.reverseOrder());
  }

  static Comparator<KnownAddress> evictionOrder() {
    return Comparator.comparingInt(KnownAddress::evictionRank)
        .thenComparingLong(known -> known.expiresAt);
  }

  private int recentFailures(long now) {
    long halvings = (now - failedAt) / FAILURE_HALF_LIFE_MILLIS;
    return halvings >= Integer.SIZE ? 0 : failures >> halvings;
  }
}
