package dev.parley.node.peers;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerId;
import dev.parley.libp2p.PeerScore;
import dev.parley.libp2p.PubSub;
import dev.parley.libp2p.PubSubStats;
import dev.parley.libp2p.peers.Reach;
import dev.parley.libp2p.pubsub.GossipOptions;
import dev.parley.libp2p.pubsub.GossipSub;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.replication.gossip.RecordGossip;
import dev.parley.node.replication.intake.RecordVerifier;
import dev.parley.node.replication.sync.Sync;
import dev.parley.node.replication.sync.SyncOptions;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gossip and sync on one libp2p host. For its loop only. */
public final class Peers {

  private final Host host;
  private final PubSub pubsub;
  private final RecordGossip gossip;
  private final Sync sync;
  private final RecordVerifier verifier;
  private final LastSeenPeers contacts;

  private Peers(Host host, PubSub pubsub, RecordGossip gossip, Sync sync, RecordVerifier verifier) {
    this.host = host;
    this.pubsub = pubsub;
    this.gossip = gossip;
    this.sync = sync;
    this.verifier = verifier;
    this.contacts = new LastSeenPeers(host, verifier);
  }

  /** Must be called before the host listens: peers ask once which protocols it supports. */
  public static Peers prepare(
      Host host, RecordVerifier verifier, GossipOptions gossiping, SyncOptions syncing) {
    Sync sync = new Sync(host, verifier, syncing);
    GossipOptions options =
        gossiping
            .withMessageId(RecordGossip::messageId)
            .withScores(gossiping.scores().withApplication(sync::score));
    PubSub pubsub = GossipSub.start(host, options);
    return new Peers(host, pubsub, new RecordGossip(host, pubsub, verifier), sync, verifier);
  }

  public RecordGossip gossip() {
    return gossip;
  }

  /** The counters of GossipSub. */
  public PubSubStats gossipStats() {
    return pubsub.stats();
  }

  public Sync sync() {
    return sync;
  }

  /** The addresses of this node, each with its peer id. */
  List<Multiaddr> reachable() {
    return host.addresses().stream().map(address -> address.withPeer(host.peerId())).toList();
  }

  /** The state of the network as this node sees it. */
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
    for (PeerScore score : pubsub.scores()) {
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

  private NetworkState.Peer state(Connection connection, PeerScore score) {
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

  /** Stops both; the host should be closed next. */
  public Future<Void> close() {
    sync.close();
    return gossip.close();
  }
}
