package dev.parley.libp2p.peers;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.Collection;
import java.util.List;

/** The known addresses of peers. Each expires; how soon depends on who reported it. */
public interface AddressBook {

  /** The addresses of a peer that have not expired, without {@code /p2p/…}, the best first. */
  List<Multiaddr> addresses(PeerId peer);

  /** Adds reported addresses, or extends their lifetime. */
  void add(PeerId peer, Collection<Multiaddr> addresses, long lifetimeMillis);

  /**
   * Adds addresses that a peer reported of itself after it had proved its identity. They come
   * before addresses from others. Addresses that it reported earlier and now leaves out lose this
   * rank.
   */
  default void addFromPeer(PeerId peer, Collection<Multiaddr> addresses, long lifetimeMillis) {
    add(peer, addresses, lifetimeMillis);
  }

  /** A dial reached the peer there: the address is moved to the front. */
  void reached(PeerId peer, Multiaddr address);

  /** A dial failed there. */
  void failed(PeerId peer, Multiaddr address);

  void forget(PeerId peer);

  /** Every peer with an address that has not expired. */
  List<PeerId> peers();
}
