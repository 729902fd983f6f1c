package dev.parley.libp2p.peers;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.Collection;
import java.util.List;

/// The known addresses of peers. Each expires; how soon depends on who reported it.
public interface AddressBook {

  /// The addresses of a peer that have not expired, without `/p2p/…`, the best first.
  List<Multiaddr> addresses(PeerId peer);

  /// Adds reported addresses, or extends their lifetime.
  void add(PeerId peer, Collection<Multiaddr> addresses, long lifetimeMillis);

  /// Adds the addresses that an authenticated peer has reported for itself, which rank above
  /// third-party reports. Addresses that it no longer reports lose that rank.
  default void addFromPeer(PeerId peer, Collection<Multiaddr> addresses, long lifetimeMillis) {
    add(peer, addresses, lifetimeMillis);
  }

  /// Records a successful dial, which moves the address to the front.
  void reached(PeerId peer, Multiaddr address);

  void failed(PeerId peer, Multiaddr address);

  /// Every peer with an address that has not expired.
  List<PeerId> peers();
}
