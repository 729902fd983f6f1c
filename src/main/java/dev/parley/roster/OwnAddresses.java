package dev.parley.roster;

import dev.parley.base.Malformed;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.peers.Reach;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which addresses a node publishes, and which published ones it dials. A local address
 * means another machine in each place, and a hostile node could aim one at this node's neighbours.
 */
record OwnAddresses(Host host, RosterOptions options) {

  /** The addresses of the widest scope that this node has, the best first. */
  List<Multiaddr> published() {
    List<Multiaddr> own = new ArrayList<>(host.addresses());
    own.removeIf(address -> Reach.of(address) == Reach.NOWHERE);
    Reach scope = shared(widest(own.stream()));
    List<Multiaddr> tcp = own.stream().filter(Multiaddr::isTcp).toList();
    if (!options.announced() && widest(tcp.stream()) != Reach.SAME_MACHINE && !tcp.isEmpty()) {
      // Behind a router, the host of the URL is on no interface of this machine.
      atUrl(tcp.get(0).port())
          .filter(address -> Reach.of(address) == Reach.ANYWHERE)
          .ifPresent(address -> own.add(0, address));
    }
    return own.stream()
        .filter(address -> Reach.of(address).isSharedWith(scope))
        .sorted(Comparator.comparing((Multiaddr address) -> Reach.of(address)).reversed())
        .distinct()
        .toList();
  }

  /** Whether an address is not more local than this node is. */
  boolean mayDial(Multiaddr address) {
    Reach own = widest(Stream.concat(host.addresses().stream(), atUrl(1).stream()));
    return Reach.of(address).isSharedWith(shared(own));
  }

  /** The URL, null while it is not known. */
  URI url() {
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
    } catch (Malformed e) {
      return Optional.empty();
    }
  }
}
