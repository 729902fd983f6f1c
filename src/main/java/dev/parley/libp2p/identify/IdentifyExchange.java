package dev.parley.libp2p.identify;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.PeerInfo;
import org.jspecify.annotations.Nullable;

/** The state of identify on one connection, in both directions. */
final class IdentifyExchange {

  /** More pushes than this in one period are ignored. */
  private static final int MAX_HEARD = 10;

  private static final long PERIOD_MILLIS = 10_000;

  /** Never equal to the current version. */
  static final int STALE = -1;

  final Connection connection;

  /** What the peer said; null until it has. */
  @Nullable PeerInfo info;

  /** How often it was asked. */
  int asked;

  /** Whether it answered. Pushes may be partial, so they don't count. */
  boolean answered;

  /** The version of this host's info that the peer has; 0 for none. */
  int told;

  /** Whether a push to the peer is under way. */
  boolean pushing;

  /** How often in a row a push to it failed. */
  int pushFailures;

  private long periodStart;
  private int heard;

  IdentifyExchange(Connection connection, long now) {
    this.connection = connection;
    this.periodStart = now;
  }

  /** Whether the peer may open one more stream to ask or to push. */
  boolean mayTalk(long now) {
    if (now - periodStart >= PERIOD_MILLIS) {
      periodStart = now;
      heard = 0;
    }
    return ++heard <= MAX_HEARD;
  }
}
