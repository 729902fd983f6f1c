package dev.parley.libp2p.kad;

import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A peer in the routing table, or a candidate for it.
final class TableEntry {

  final PeerId peer;
  final KademliaKey key;

  /// The subnet of the peer's connection; null if it is exempt from the limits.
  final @Nullable IpNetwork subnet;

  /// The addresses that the peer itself reported.
  private List<Multiaddr> addresses;

  /// The address at which this node has dialled the peer successfully.
  private @Nullable Multiaddr reachedAt;

  private long seenAt;
  private long suspectSince = -1;

  TableEntry(PeerId peer, @Nullable IpNetwork subnet, List<Multiaddr> addresses, long now) {
    this.peer = peer;
    this.key = KademliaKey.of(peer);
    this.subnet = subnet;
    this.addresses = List.copyOf(addresses);
    this.seenAt = now;
  }

  List<Multiaddr> addresses() {
    return addresses;
  }

  void addresses(List<Multiaddr> addresses) {
    this.addresses = List.copyOf(addresses);
  }

  @Nullable Multiaddr reachedAt() {
    return reachedAt;
  }

  void reachedAt(Multiaddr address) {
    reachedAt = address;
  }

  /// Returns when the peer last responded.
  long seenAt() {
    return seenAt;
  }

  /// Whether the last query to the peer failed.
  boolean isSuspect() {
    return suspectSince >= 0;
  }

  /// Returns when queries to the peer began to fail.
  long suspectSince() {
    return suspectSince;
  }

  void answered(long now) {
    seenAt = now;
    suspectSince = -1;
  }

  void failed(long now) {
    if (suspectSince < 0) {
      suspectSince = now;
    }
  }
}
