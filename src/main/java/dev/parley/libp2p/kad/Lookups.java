package dev.parley.libp2p.kad;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs the lookups of a node; a limited number in parallel, the others wait in a queue.
final class Lookups {

  /// The maximum number of concurrent lookups. Each stores up to 280 peers with 16 addresses: about
  /// 100 KiB, or 2 MiB with hostile peers.
  private static final int PARALLELISM = 8;

  private static final int MAX_WAITING = 256;

  /// A lookup begins with this multiple of k contacts, since some may be offline.
  private static final int SPARE_BEGINNINGS = 2;

  private final Host host;
  private final KademliaOptions options;
  private final RoutingTable table;
  private final SubnetCounts subnets;
  private final PeerQuery query;
  private final KademliaCounters counters;
  private final Set<Lookup> running = new LinkedHashSet<>();
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private boolean closed;

  private record Waiting(Lookup lookup, byte[] name, Promise<List<Candidate>> result) {}

  Lookups(
      Host host,
      KademliaOptions options,
      RoutingTable table,
      SubnetCounts subnets,
      PeerQuery query,
      KademliaCounters counters) {
    this.host = host;
    this.options = options;
    this.table = table;
    this.subnets = subnets;
    this.query = query;
    this.counters = counters;
  }

  Future<List<PeerAddresses>> closest(byte[] name) {
    return run(lookup(name, () -> false), name)
        .map(found -> found.stream().map(Candidate::peerAddresses).toList());
  }

  Future<PeerAddresses> find(PeerId peer) {
    if (peer.equals(host.peerId())) {
      return Future.succeededFuture(new PeerAddresses(peer, host.addresses()));
    }
    Connection connection = host.connection(peer);
    if (connection != null) {
      return Future.succeededFuture(connected(peer, List.of()));
    }
    byte[] name = peer.bytes();
    Lookup lookup = lookup(name, () -> host.connection(peer) != null);
    return run(lookup, name).compose(_ -> found(peer, lookup.candidate(KademliaKey.of(name))));
  }

  private Future<PeerAddresses> found(PeerId peer, @Nullable Candidate candidate) {
    List<Multiaddr> said = candidate == null ? List.of() : candidate.peerAddresses().addresses();
    if (host.connection(peer) != null) {
      return Future.succeededFuture(connected(peer, said));
    }
    return said.isEmpty()
        ? Future.failedFuture(new Libp2pException(Reason.UNREACHABLE, "nobody knows " + peer))
        : Future.succeededFuture(new PeerAddresses(peer, said));
  }

  /// The addresses of a connected peer, the dialled one first.
  private PeerAddresses connected(PeerId peer, List<Multiaddr> said) {
    Connection connection = requireNonNull(host.connection(peer));
    Set<Multiaddr> addresses = new LinkedHashSet<>();
    if (connection.isInitiator()) {
      addresses.add(connection.remoteAddress().withoutPeer());
    }
    addresses.addAll(host.addressBook().addresses(peer));
    addresses.addAll(said);
    return new PeerAddresses(peer, new ArrayList<>(addresses));
  }

  private Lookup lookup(byte[] name, BooleanSupplier isFound) {
    return new Lookup(host.loop(), options, subnets, query, name, isFound);
  }

  private Future<List<Candidate>> run(Lookup lookup, byte[] name) {
    if (closed) {
      return Future.failedFuture(new Libp2pException(Reason.CLOSED, "Kademlia is closed"));
    }
    if (waiting.size() >= MAX_WAITING) {
      return Future.failedFuture(new Libp2pException(Reason.LIMIT, "too many lookups are waiting"));
    }
    Waiting last = new Waiting(lookup, name, Promise.promise());
    waiting.add(last);
    proceed();
    return last.result.future();
  }

  private void proceed() {
    while (running.size() < PARALLELISM && !waiting.isEmpty()) {
      Waiting next = waiting.remove();
      counters.lookups++;
      running.add(next.lookup);
      next.lookup.run(beginning(KademliaKey.of(next.name))).onSuccess(found -> ended(next, found));
    }
  }

  /// Returns a lookup's seed contacts: the closest ones, including failing ones only if there are
  /// few others.
  private List<TableEntry> beginning(KademliaKey target) {
    table.bucket(target, host.loop().now()).lookedUp(host.loop().now());
    int enough = SPARE_BEGINNINGS * Kademlia.K;
    List<TableEntry> known = table.closest(target, enough, contact -> !contact.isSuspect());
    if (known.size() < Lookup.PARALLELISM) {
      known.addAll(table.closest(target, Kademlia.K, TableEntry::isSuspect));
    }
    return known;
  }

  private void ended(Waiting lookup, List<Candidate> found) {
    running.remove(lookup.lookup);
    proceed();
    if (closed) {
      lookup.result.tryFail(new Libp2pException(Reason.CLOSED, "Kademlia is closed"));
    } else {
      lookup.result.complete(found);
    }
  }

  void close() {
    closed = true;
    Libp2pException cause = new Libp2pException(Reason.CLOSED, "Kademlia is closed");
    List<Waiting> left = new ArrayList<>(waiting);
    waiting.clear();
    List.copyOf(running).forEach(Lookup::finish);
    left.forEach(lookup -> lookup.result.fail(cause));
  }
}
