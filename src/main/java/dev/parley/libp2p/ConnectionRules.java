package dev.parley.libp2p;

import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.List;

/// Allow and deny lists for peers and networks, in both directions. Deny wins; a non-empty allow
/// list excludes all others.
///
/// @param allowedNetworks the only networks to talk to; none to talk to all
/// @param deniedNetworks networks never to talk to
/// @param allowedPeers the only peers to talk to; none to talk to all
/// @param deniedPeers peers never to talk to
public record ConnectionRules(
    List<IpNetwork> allowedNetworks,
    List<IpNetwork> deniedNetworks,
    List<PeerId> allowedPeers,
    List<PeerId> deniedPeers) {

  public static final ConnectionRules NONE =
      new ConnectionRules(List.of(), List.of(), List.of(), List.of());

  public ConnectionRules {
    allowedNetworks = List.copyOf(allowedNetworks);
    deniedNetworks = List.copyOf(deniedNetworks);
    allowedPeers = List.copyOf(allowedPeers);
    deniedPeers = List.copyOf(deniedPeers);
  }

  public ConnectionRules withAllowedNetworks(List<IpNetwork> allowedNetworks) {
    return new ConnectionRules(allowedNetworks, deniedNetworks, allowedPeers, deniedPeers);
  }

  public ConnectionRules withDeniedPeers(List<PeerId> deniedPeers) {
    return new ConnectionRules(allowedNetworks, deniedNetworks, allowedPeers, deniedPeers);
  }

  /// Whether the rules allow an address. An address without an IP needs an empty allow list.
  public boolean allows(Multiaddr address) {
    IpNetwork ip = IpNetwork.of(address);
    if (ip == null) {
      return allowedNetworks.isEmpty();
    }
    return !isIn(deniedNetworks, ip) && (allowedNetworks.isEmpty() || isIn(allowedNetworks, ip));
  }

  public boolean allows(PeerId peer) {
    return !deniedPeers.contains(peer) && !isUnlisted(peer);
  }

  /// Whether a non-empty allowlist excludes this peer.
  public boolean isUnlisted(PeerId peer) {
    return !allowedPeers.isEmpty() && !allowedPeers.contains(peer);
  }

  private static boolean isIn(List<IpNetwork> networks, IpNetwork ip) {
    return networks.stream().anyMatch(network -> network.contains(ip));
  }
}
