package dev.parley.libp2p;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a peer reported about itself by identify. Only the peer id is proven; texts have no control
/// characters.
///
/// @param addresses its listen addresses, without `/p2p/…`
/// @param observedAddress the address at which it sees this host
public record PeerInfo(
    PeerId peer,
    List<Multiaddr> addresses,
    List<String> protocols,
    @Nullable Multiaddr observedAddress,
    String protocolVersion,
    String agentVersion) {

  public PeerInfo {
    addresses = List.copyOf(addresses);
    protocols = List.copyOf(protocols);
  }

  public boolean speaks(String protocol) {
    return protocols.contains(protocol);
  }
}
