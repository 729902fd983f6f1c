package dev.parley.node.sync;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Warning;
import dev.parley.protocol.records.Domain;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/// Tells the operator about a domain that cannot be synced.
final class SyncWarning {

  private SyncWarning() {}

  /// A warning if a domain fails repeatedly in this node's store, or with every peer. One broken
  /// peer among working ones raises none, since any stranger could be that peer.
  static List<Warning> of(Collection<PeerSync> peers) {
    List<String> details = new ArrayList<>();
    for (Domain domain : Domain.values()) {
      List<PeerSync> failing =
          peers.stream().filter(peer -> peer.lastingFailure(domain) != null).toList();
      failing.stream()
          .filter(peer -> Unavailable.isLocal(peer.lastingFailure(domain)))
          .findFirst()
          .or(() -> failing.stream().filter(_ -> failing.size() == peers.size()).findFirst())
          .ifPresent(peer -> details.add(detail(domain, peer)));
    }
    return details.isEmpty()
        ? List.of()
        : List.of(new Warning(Warning.Code.SYNC_FAILING, String.join("; ", details)));
  }

  private static String detail(Domain domain, PeerSync peer) {
    Throwable failure = peer.lastingFailure(domain);
    String where = Unavailable.isLocal(failure) ? "in this node's store" : "with " + peer.peer();
    return String.format(
        Locale.ROOT,
        "sync of %s keeps failing %s (%s)",
        domain.kind(),
        where,
        requireNonNull(failure).getMessage());
  }
}
