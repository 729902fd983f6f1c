package dev.parley.node.peers;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.peers.Reach;
import dev.parley.libp2p.pubsub.PeerScore;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.gossip.RecordGossip;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.sync.Sync;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Combines what the host, gossip and sync know about the peers. Confined to the libp2p event loop.
public final class Peers {

  private final Host host;
  private final RecordGossip gossip;
  private final Sync sync;
  private final RecordVerifier verifier;
  private final LastSeenPeers contacts;

  Peers(Host host, RecordGossip gossip, Sync sync, RecordVerifier verifier) {
    this.host = host;

    this.gossip = gossip;
    this.sync = sync;
    this.verifier = verifier;
    this.contacts = new LastSeenPeers(host, verifier);
  }

  public RecordGossip gossip() {
    return gossip;
  }

  public Sync sync() {
    return sync;
  }

  /// The addresses of this node, each with its peer id.
  List<Multiaddr> reachable() {
    return host.addresses().stream().map(address -> address.withPeer(host.peerId())).toList();
  }

  public NetworkState state(NetworkState.Discovery discovery, NetworkState.Files files) {
    Comparator<Multiaddr> widestFirst =
        Comparator.comparing((Multiaddr address) -> Reach.of(address.withoutPeer())).reversed();
    List<String> addresses =
        reachable().stream().sorted(widestFirst).map(Multiaddr::toString).toList();
    List<NetworkState.Peer> connected = peerStates();
    return new NetworkState(
        addresses,
        sync.isCatchingUp(),
        connected,
        contacts.list(connected),
        gossip.state(),
        sync.state(),
        discovery,
        files,
        verifier.received());
  }

  LastSeenPeers contacts() {
    return contacts;
  }

  List<NetworkState.Peer> peerStates() {
    Map<PeerId, PeerScore> scores = new HashMap<>();
    for (PeerScore score : gossip.pubsub().scores()) {
      scores.put(score.peer(), score);
    }
    List<NetworkState.Peer> states = new ArrayList<>();
    for (Connection connection : host.connections()) {
      PeerId peer = connection.remotePeer();
      // Nodes that dialled each other at the same time have two connections for a moment.
      if (connection == host.connection(peer)) {
        states.add(state(connection, scores.get(peer)));
      }
    }
    return states;
  }

  private NetworkState.Peer state(Connection connection, @Nullable PeerScore score) {
    PeerId peer = connection.remotePeer();
    return new NetworkState.Peer(
        peer.toString(),
        connection.remoteAddress().toString(),
        verifier.nowMs() - (host.loop().now() - connection.openedAt()),
        connection.isInitiator(),
        connection.info() == null ? "" : connection.info().agentVersion(),
        connection.roundTripMillis(),
        sync.clockOf(peer),
        score == null ? 0 : score.score(),
        gossip.meshesWith(peer),
        score == null ? 0 : score.silentMillis(),
        sync.domainsOf(peer),
        sync.lastSessionWith(peer));
  }
}
