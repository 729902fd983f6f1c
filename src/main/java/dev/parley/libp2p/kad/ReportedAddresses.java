package dev.parley.libp2p.kad;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.peers.Reach;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Filters the addresses that peers report, and those that are sent to them.
final class ReportedAddresses {

  private final PeerId self;
  private final boolean shareLocal;
  private final KademliaCounters counters;

  ReportedAddresses(PeerId self, KademliaOptions options, KademliaCounters counters) {
    this.self = self;
    this.shareLocal = options.shareLocalAddresses();
    this.counters = counters;
  }

  /// The peers in a response that can be queried: at most k, without duplicates.
  List<PeerAddresses> usable(List<KademliaMessage.Peer> reported, Multiaddr source) {
    Map<PeerId, PeerAddresses> usable = new LinkedHashMap<>();
    for (KademliaMessage.Peer peer : reported) {
      List<Multiaddr> addresses = dialable(peer.id(), peer.addresses(), source);
      boolean fits = usable.size() < Kademlia.K || usable.containsKey(peer.id());
      if (peer.id().equals(self) || addresses.isEmpty() || !fits) {
        counters.ignoredPeers++;
        continue;
      }
      // Of duplicate entries, the first wins.
      usable.putIfAbsent(peer.id(), new PeerAddresses(peer.id(), addresses));
    }
    return List.copyOf(usable.values());
  }

  /// The dialable addresses of a peer whose scope is plausible for the reporting peer.
  List<Multiaddr> dialable(PeerId peer, Collection<Multiaddr> reported, Multiaddr source) {
    List<Multiaddr> addresses = new ArrayList<>();
    for (Multiaddr address : reported) {
      PeerId named = address.peer();
      boolean meant = named == null || named.equals(peer);
      if (meant && Reach.mayBeReported(address) && isShared(address, source)) {
        addresses.add(address.withoutPeer());
      }
      if (addresses.size() == KademliaMessage.MAX_ADDRESSES) {
        break;
      }
    }
    return addresses;
  }

  /// The addresses of a peer that another peer can use.
  List<Multiaddr> usableBy(Collection<Multiaddr> addresses, Multiaddr asker) {
    List<Multiaddr> reported = new ArrayList<>();
    for (Multiaddr address : addresses) {
      if (reported.size() < KademliaMessage.MAX_ADDRESSES && isShared(address, asker)) {
        reported.add(address);
      }
    }
    return reported;
  }

  private boolean isShared(Multiaddr address, Multiaddr other) {
    Reach scope = Reach.ofAnyTransport(address);
    return scope.isSharedWith(shareLocal ? Reach.SAME_MACHINE : Reach.ofAnyTransport(other));
  }
}
