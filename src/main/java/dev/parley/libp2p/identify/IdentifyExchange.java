package dev.parley.libp2p.identify;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.PeerInfo;
import org.jspecify.annotations.Nullable;

/// The state of identify on one connection, in both directions.
final class IdentifyExchange {

  /// The rate limit on a peer's identify streams per period.
  private static final int MAX_STREAMS_PER_PERIOD = 10;

  private static final long PERIOD_MILLIS = 10_000;

  /// A sentinel version that marks the peer's copy of this host's information as outdated.
  static final int STALE = -1;

  final Connection connection;

  /// The peer's identify information, once it has arrived.
  @Nullable PeerInfo info;

  /// The number of identify requests sent to the peer.
  int asked;

  /// Whether the peer has responded to an identify request. A push does not qualify, since it may
  /// be partial.
  boolean answered;

  /// The version of this host's info that the peer has; 0 for none.
  int told;

  boolean pushing;

  /// The number of consecutive failed pushes to the peer.
  int pushFailures;

  private long periodStart;
  private int heard;

  IdentifyExchange(Connection connection, long now) {
    this.connection = connection;
    this.periodStart = now;
  }

  /// Whether the rate limit allows the peer one more identify request or push.
  boolean mayTalk(long now) {
    if (now - periodStart >= PERIOD_MILLIS) {
      periodStart = now;
      heard = 0;
    }
    return ++heard <= MAX_STREAMS_PER_PERIOD;
  }
}
