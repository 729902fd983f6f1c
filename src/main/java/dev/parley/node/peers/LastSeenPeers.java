package dev.parley.node.peers;

import dev.parley.base.BoundedMap;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.replication.verification.PeerBytes;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.sync.Sync;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Remembers when peers were last connected, and when they last had the same records. Confined to
/// the libp2p event loop.
final class LastSeenPeers implements PeerListener {

  /// The maximum number of remembered peers; the least recently seen is evicted.
  static final int MAX_PEERS = 1_024;

  private static final PeerBytes.Total NOTHING = new PeerBytes.Total(0, 0);

  private final Host host;
  private final RecordVerifier verifier;
  private final Map<PeerId, Long> leftAt = new BoundedMap<>(MAX_PEERS);

  private final Map<PeerId, Long> equalAt = new BoundedMap<>(MAX_PEERS);

  /// The connected peers that speak the sync protocol.
  private final Set<PeerId> syncing = new HashSet<>();

  LastSeenPeers(Host host, RecordVerifier verifier) {
    this.host = host;
    this.verifier = verifier;
    host.addListener(this);
  }

  @Override
  public void identified(Connection connection, PeerInfo info) {
    if (Sync.isSupportedBy(info)) {
      syncing.add(connection.remotePeer());
    }
  }

  /// Skips peers that exchange no records, such as a client that only queries Kademlia.
  @Override
  public void disconnected(PeerId peer) {
    if (syncing.remove(peer) || verifier.peerBytes().contains(peer.toString())) {
      leftAt.put(peer, verifier.nowMs());
    }
  }

  /// Restores the last in-sync times that the previous run saved.
  void remember(Map<PeerId, Long> wereEqualAt) {
    equalAt.putAll(wereEqualAt);
    wereEqualAt.forEach(leftAt::putIfAbsent);
  }

  List<NetworkState.Contact> list(List<NetworkState.Peer> connected) {
    connected.stream()
        .filter(peer -> peer.equalAt() > 0)
        .forEach(peer -> equalAt.put(PeerId.parse(peer.id()), peer.equalAt()));
    Map<PeerId, Long> seen = new LinkedHashMap<>(leftAt);
    host.connections().forEach(connection -> seen.put(connection.remotePeer(), verifier.nowMs()));
    Map<String, PeerBytes.Total> totals = verifier.peerBytes().lastDay();
    List<NetworkState.Contact> contacts = new ArrayList<>();
    seen.forEach((peer, time) -> {
      PeerBytes.Total total = totals.getOrDefault(peer.toString(), NOTHING);
      contacts.add(
          new NetworkState.Contact(
              peer.toString(),
              time,
              equalAt.getOrDefault(peer, 0L),
              total.bytes(),
              total.strangerBytes()));
    });
    return contacts;
  }
}
