package dev.parley.libp2p.kad;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.List;

/// A peer with its reported addresses, without `/p2p/…`.
public record PeerAddresses(PeerId peer, List<Multiaddr> addresses) {

  public PeerAddresses {
    addresses = List.copyOf(addresses);
  }
}
