package dev.parley.node.peers;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.peers.IpGroup;
import java.util.LinkedHashSet;
import java.util.Set;

/// The connected peers of a host. Outbound ones are counted separately, because inbound ones are
/// cheap for an eclipse attacker.
record ConnectionSummary(Set<PeerId> connected, Set<PeerId> dialled, Set<IpGroup> dialledGroups) {

  /// The target number of connected peers: enough for the gossip mesh, and a few more for sync.
  static final int ENOUGH = 16;

  /// The target number of outbound peers: enough for the gossip mesh.
  static final int ENOUGH_DIALLED = 8;

  static ConnectionSummary of(Host host) {
    Set<PeerId> connected = new LinkedHashSet<>();
    Set<PeerId> dialled = new LinkedHashSet<>();
    Set<IpGroup> groups = new LinkedHashSet<>();
    for (Connection connection : host.connections()) {
      connected.add(connection.remotePeer());
      if (connection.isInitiator()) {
        dialled.add(connection.remotePeer());
        groups.add(IpGroup.of(connection.remoteAddress()));
      }
    }
    return new ConnectionSummary(connected, dialled, groups);
  }

  boolean areEnough() {
    return connected.size() >= ENOUGH && dialled.size() >= ENOUGH_DIALLED;
  }

  /// How many more peers to dial.
  int missing() {
    return Math.max(ENOUGH - connected.size(), ENOUGH_DIALLED - dialled.size());
  }
}
