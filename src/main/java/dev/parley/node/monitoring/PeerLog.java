package dev.parley.node.monitoring;

import dev.parley.base.BoundedMap;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.NetworkState.Blocked;
import dev.parley.node.bus.network.NetworkState.Peer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The connected peers, and those that were lost in the last hours.
final class PeerLog {

  private static final long KEPT_MS = TimeUnit.HOURS.toMillis(6);

  private static final int MAX_LOST = 50;

  private final Map<String, PeerView> lost = new BoundedMap<>(MAX_LOST);
  private Map<String, Peer> connected = Map.of();

  void add(long nowMs, NetworkState state) {
    Map<String, Peer> now = new HashMap<>();
    state.peers().forEach(peer -> now.put(peer.id(), peer));
    connected.forEach((id, peer) -> {
      // Skip peers that never synced: they only connected for a query.
      boolean wasCompared = !peer.domains().isEmpty();
      if (wasCompared && !now.containsKey(id)) {
        lost.put(id, new PeerView(peer, nowMs));
      }
    });
    connected = now;
    lost.keySet().removeAll(now.keySet());
    state.discovery().blocked().stream().map(Blocked::id).forEach(lost::remove);
    lost.values().removeIf(peer -> nowMs - peer.lostMs() > KEPT_MS);
  }

  /// All peers; peers with problems come first.
  List<PeerView> peers() {
    List<PeerView> peers = new ArrayList<>(lost.values());
    connected.values().forEach(peer -> peers.add(new PeerView(peer, 0)));
    peers.sort(
        Comparator.comparing(PeerView::state)
            .thenComparing(view -> !view.peer().outbound())
            .thenComparingLong(view -> view.peer().connectedAt()));
    return peers;
  }
}
