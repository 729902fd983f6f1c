package dev.parley.libp2p.kad;

import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A peer in the routing table, or a candidate for it. */
final class TableEntry {

  final PeerId peer;
  final KademliaKey key;

  /** The subnet of its connection; null if that isn't limited. */
  final @Nullable IpNetwork subnet;

  /** The addresses that the peer itself reported. */
  private List<Multiaddr> addresses;

  /** The address at which this node reached it. */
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

  /** When it last answered. */
  long seenAt() {
    return seenAt;
  }

  /** Whether its last query failed. */
  boolean isSuspect() {
    return suspectSince >= 0;
  }

  /** When its queries began to fail. */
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
