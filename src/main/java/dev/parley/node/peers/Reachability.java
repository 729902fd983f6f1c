package dev.parley.node.peers;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.kad.KademliaMode;
import dev.parley.libp2p.peers.Reach;
import dev.parley.node.config.NetworkOptions;
import java.util.List;

/// Decides whether a node is a Kademlia server or client. A server must be reachable: its settings
/// name an address or a URL, its network is private, a peer has connected from outside, or the
/// machine has a public address.
final class Reachability {

  private final Host host;
  private final NetworkOptions options;
  private boolean hasPublicAddress;
  private boolean wasReached;

  Reachability(Host host, NetworkOptions options) {
    this.host = host;
    this.options = options;
    // Before the first connection, the host's addresses are its own interfaces, not ones observed
    // by peers.
    hasPublicAddress =
        host.connections().isEmpty() && host.addresses().stream().anyMatch(this::isPublic);
    host.connections().forEach(this::connected);
  }

  /// Updates the node's reachability from a new connection.
  void connected(Connection connection) {
    wasReached |= !connection.isInitiator() && isPublic(connection.remoteAddress());
    hasPublicAddress |= isOwnAndPublic(connection.localAddress());
  }

  /// Whether a connection's local address is public, and one on which the node listens.
  private boolean isOwnAndPublic(Multiaddr local) {
    return isPublic(local)
        && host.addresses().stream()
            .anyMatch(own -> requireNonNull(local.host()).equals(own.host()));
  }

  KademliaMode mode() {
    boolean announces =
        !options.announce().isEmpty() || host.addresses().stream().anyMatch(Multiaddr::isWebSocket);
    boolean listens = !options.listen().isEmpty() || announces;
    if (isOnLoopbackWithRemotePeers()) {
      return KademliaMode.CLIENT;
    }

    boolean serves = announces || wasReached || hasPublicAddress || isInPrivateNetwork();
    return listens && serves ? KademliaMode.SERVER : KademliaMode.CLIENT;
  }

  /// Whether the node has remote bootstrap peers but only loopback addresses, which they cannot
  /// dial.
  private boolean isOnLoopbackWithRemotePeers() {
    return !options.bootstrap().stream().allMatch(Reach::isLoopback)
        && host.addresses().stream().allMatch(Reach::isLoopback);
  }

  /// Whether a bootstrap peer has a private IP address. Also true for the first node of a network,
  /// which has no bootstrap peers.
  private boolean isInPrivateNetwork() {
    List<Multiaddr> others =
        options.bootstrap().stream()
            .filter(address -> !host.peerId().equals(address.peer()))
            .toList();
    return others.isEmpty() || others.stream().anyMatch(address -> !isPublic(address));
  }

  private boolean isPublic(Multiaddr address) {
    return Reach.of(address.withoutPeer()) == Reach.ANYWHERE;
  }
}
