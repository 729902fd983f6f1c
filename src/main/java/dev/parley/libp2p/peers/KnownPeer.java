package dev.parley.libp2p.peers;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The addresses of one peer.
final class KnownPeer {

  /// The maximum number of addresses per peer: enough for a multi-homed machine, while bounding the
  /// dials.
  static final int MAX_ADDRESSES = 16;

  final PeerId peer;
  private final List<KnownAddress> addresses = new ArrayList<>(2);

  KnownPeer(PeerId peer) {
    this.peer = peer;
  }

  int size() {
    return addresses.size();
  }

  @Nullable KnownAddress find(Multiaddr address) {
    for (KnownAddress known : addresses) {
      if (known.address.equals(address)) {
        return known;
      }
    }
    return null;
  }

  /// Returns the entry of an address, or adds it; null if the list is full of better ones.
  @Nullable KnownAddress findOrAdd(Multiaddr address, int evictionRank) {
    KnownAddress known = find(address);
    if (known != null) {
      return known;
    }
    if (addresses.size() == MAX_ADDRESSES) {
      KnownAddress least = Collections.min(addresses, KnownAddress.evictionOrder());
      if (least.evictionRank() > evictionRank) {
        return null;
      }
      addresses.remove(least);
    }
    known = new KnownAddress(address);
    addresses.add(known);
    return known;
  }

  void clearSelfReported() {
    addresses.forEach(known -> known.fromPeer = false);
  }

  void expire(long now) {
    addresses.removeIf(known -> known.isExpired(now));
  }

  List<Multiaddr> bestFirst(long now) {
    return addresses.stream()
        .filter(known -> !known.isExpired(now))
        .sorted(KnownAddress.bestFirst(now))
        .map(known -> known.address)
        .toList();
  }

  boolean isExpired(long now) {
    return addresses.stream().allMatch(known -> known.isExpired(now));
  }

  static Comparator<KnownPeer> evictionOrder() {
    return Comparator.comparingInt(KnownPeer::evictionRank).thenComparingLong(KnownPeer::expiresAt);
  }

  private int evictionRank() {
    int evictionRank = 0;
    for (KnownAddress known : addresses) {
      evictionRank = Math.max(evictionRank, known.evictionRank());
    }
    return evictionRank;
  }

  private long expiresAt() {
    long last = Long.MIN_VALUE;
    for (KnownAddress known : addresses) {
      last = Math.max(last, known.expiresAt);
    }
    return last;
  }
}
