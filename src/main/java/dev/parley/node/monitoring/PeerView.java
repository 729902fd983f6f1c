package dev.parley.node.monitoring;

import dev.parley.node.bus.network.NetworkState.DomainState;
import dev.parley.node.bus.network.NetworkState.Peer;
import java.util.Locale;
import java.util.function.ToLongFunction;

/// A peer as an operator sees it.
///
/// @param lostMs when its connection ended, 0 while it is connected
public record PeerView(Peer peer, long lostMs) {

  private static final long SILENT_MS = 30_000;

  /// A peer's sync state.
  public enum State {
    /// The last sync sessions with the peer failed, or it has disconnected.
    SILENT,
    /// The peer has records that this node is missing.
    AHEAD,
    /// The peer is missing records that this node has.
    BEHIND,
    /// No sync session with the peer has finished yet.
    NEW,
    SAME;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public State state() {
    boolean notStored = peer.lastSession().startsWith(Peer.NOT_STORED);
    boolean peerFailed = !notStored && peer.lastSession().startsWith("failed");
    if (lostMs > 0 || peer.silentMs() > SILENT_MS || peerFailed) {
      return State.SILENT;
    } else if (notStored || missingHere() > 0) {
      return State.AHEAD;
    } else if (missingThere() > 0) {
      return State.BEHIND;
    }
    return equalAt() == 0 ? State.NEW : State.SAME;
  }

  /// Returns when the peer was last in sync in all common domains; 0 for never.
  public long equalAt() {
    return peer.equalAt();
  }

  public long missingHere() {
    return sum(DomainState::missingHere);
  }

  public long missingThere() {
    return sum(DomainState::missingThere);
  }

  private long sum(ToLongFunction<DomainState> counter) {
    return peer.domains().stream().mapToLong(counter).sum();
  }
}
