package dev.parley.node.peers;

import dev.parley.base.Backoff;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.kad.Kademlia;
import dev.parley.libp2p.kad.PeerAddresses;
import dev.parley.libp2p.peers.IpGroup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Finds more peers by Kademlia until the node has enough. It dials peers of the routing table, and
/// searches for random ids to fill the table, with exponential backoff while that finds no new
/// peers.
final class PeerFinder {

  private static final long CHECK_MILLIS = 5_000;
  private static final int MAX_DIALS = 4;
  private static final Backoff BACKOFF = new Backoff(10_000, 600_000);

  /// How long the addresses of routing table peers are kept, long enough for several dials.
  private static final long LIFETIME_MILLIS = 600_000;

  /// The length of a random lookup key: that of a peer id, as other nodes expect.
  private static final int ID_LENGTH = 34;

  private final Host host;
  private final Kademlia kademlia;
  private final Loop.Timer timer;
  private int fruitlessLookups;
  private long nextLookup;
  private int connectedBefore;
  private boolean searching;
  private boolean closed;

  private PeerFinder(Host host, Kademlia kademlia) {
    this.host = host;
    this.kademlia = kademlia;
    this.nextLookup = afterBackoff();
    this.timer = host.loop().every(CHECK_MILLIS, this::check);
  }

  static PeerFinder start(Host host, Kademlia kademlia) {
    return new PeerFinder(host, kademlia);
  }

  void close() {
    closed = true;
    timer.cancel();
  }

  private void check() {
    ConnectionSummary now = ConnectionSummary.of(host);
    if (now.connected().size() < connectedBefore) {
      fruitlessLookups = 0;
      nextLookup = Math.min(nextLookup, afterBackoff());
    }
    connectedBefore = now.connected().size();
    if (now.areEnough()) {
      return;
    }
    candidates(now).stream()
        .limit(Math.min(MAX_DIALS, now.missing()))
        .forEach(peer -> {
          host.addressBook().add(peer.peer(), peer.addresses(), LIFETIME_MILLIS);
          host.connect(peer.peer());
        });
    if (host.loop().now() >= nextLookup) {
      search();
    }
  }

  /// The unconnected peers of the table; those from networks without a dialled peer come first.
  private List<PeerAddresses> candidates(ConnectionSummary now) {
    List<PeerAddresses> candidates = new ArrayList<>();
    for (PeerAddresses peer : kademlia.peers()) {
      if (!now.connected().contains(peer.peer()) && !peer.addresses().isEmpty()) {
        candidates.add(peer);
      }
    }
    Collections.shuffle(candidates, host.loop().random());
    candidates.sort((left, right) ->
        Boolean.compare(isInDialledNetwork(left, now), isInDialledNetwork(right, now)));
    return candidates;
  }

  private static boolean isInDialledNetwork(PeerAddresses peer, ConnectionSummary now) {
    return now.dialledGroups().contains(IpGroup.of(peer.addresses().getFirst()));
  }

  private void search() {
    if (searching || kademlia.tableSize() == 0) {
      return;
    }
    searching = true;
    byte[] id = new byte[ID_LENGTH];
    host.loop().random().nextBytes(id);
    int knownBefore = kademlia.tableSize();
    kademlia.closest(id).onComplete(_ -> searched(kademlia.tableSize() > knownBefore));
  }

  private void searched(boolean foundNew) {
    searching = false;
    if (closed) {
      return;
    }
    fruitlessLookups = foundNew ? 0 : fruitlessLookups + 1;
    nextLookup = afterBackoff();
  }

  private long afterBackoff() {
    return host.loop().now() + BACKOFF.jittered(fruitlessLookups, host.loop().random());
  }
}
