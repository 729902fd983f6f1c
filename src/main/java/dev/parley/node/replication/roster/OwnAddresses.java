package dev.parley.node.replication.roster;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.peers.Reach;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which addresses a node publishes, and which published ones it dials. A private address
/// refers to a different machine in each network, and a hostile node could use one to target this
/// node's LAN.
record OwnAddresses(Host host, RosterOptions options) {

  /// The TCP addresses of the widest scope that this node has, the best first.
  List<Multiaddr> published() {
    List<Multiaddr> own = new ArrayList<>(host.addresses());
    own.removeIf(address -> !address.isTcp() || !isPublished(address));
    Reach scope = shared(widest(own.stream()));
    if (!options.announced() && widest(own.stream()) != Reach.SAME_MACHINE && !own.isEmpty()) {
      // Add the public URL's host, which behind NAT is on no local interface.
      atUrl(own.getFirst().port())
          .filter(address -> Reach.of(address) == Reach.ANYWHERE)
          .ifPresent(address -> own.addFirst(address));
    }
    return own.stream()
        .filter(address -> Reach.of(address).isSharedWith(scope))
        .sorted(Comparator.comparing((Multiaddr address) -> Reach.of(address)).reversed())
        .distinct()
        .toList();
  }

  /// The URL for the list of nodes; null if it is not known, or of no use to the others.
  @Nullable URI publishedUrl() {
    return atUrl(1).filter(address -> !isPublished(address)).isPresent() ? null : url();
  }

  private boolean isPublished(Multiaddr address) {
    return Reach.of(address).isSharedWith(narrowest());
  }

  /// Whether a published address may be dialled: its scope must be at least as wide as this node's.
  boolean mayDial(Multiaddr address) {
    Reach own = widest(Stream.concat(host.addresses().stream(), atUrl(1).stream()));
    return isPublished(address) && Reach.of(address).isSharedWith(shared(own));
  }

  /// Returns the narrowest address scope worth publishing. Loopback qualifies only while the
  /// network spans one machine.
  private Reach narrowest() {
    boolean spansMachines =
        Stream.concat(options.introducers().stream().limit(1), atUrl(1).stream())
            .anyMatch(address -> Reach.of(address).isSharedWith(Reach.SAME_NETWORK));
    return spansMachines ? Reach.SAME_NETWORK : Reach.SAME_MACHINE;
  }

  private @Nullable URI url() {
    return options.url().result();
  }

  private Reach shared(Reach scope) {
    return options.shareLocalAddresses() && scope == Reach.ANYWHERE ? Reach.SAME_NETWORK : scope;
  }

  private static Reach widest(Stream<Multiaddr> addresses) {
    return addresses
        .map(Reach::of)
        .filter(reach -> reach != Reach.NOWHERE)
        .max(Comparator.naturalOrder())
        .orElse(Reach.ANYWHERE);
  }

  private Optional<Multiaddr> atUrl(int port) {
    if (url() == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(Multiaddr.tcp(url().getHost(), port));
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }
}
