package dev.parley.libp2p.kad;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Decides which peers enter the routing table: only connected servers that have responded to a
/// query, and never on a third party's report.
final class TableAdmission {

  /// The maximum number of peers queued for a liveness check.
  private static final int MAX_WAITING = 64;

  private static final int PARALLELISM = 4;

  /// The maximum number of tracked peers that responded before identify had finished.
  private static final int MAX_UNIDENTIFIED = 256;

  /// How long after its last response a contact needs no liveness check.
  static final long FRESH_MILLIS = 60_000;

  private final Host host;
  private final KademliaOptions options;
  private final RoutingTable table;
  private final SubnetCounts subnets;
  private final ReportedAddresses reported;
  private final PeerQuery query;
  private final KademliaCounters counters;
  private final Runnable changed;
  private final Deque<PeerAddresses> waiting = new ArrayDeque<>();
  private final Set<PeerId> queued = new LinkedHashSet<>();
  private final Set<PeerId> unidentified = new LinkedHashSet<>();
  private int running;

  TableAdmission(
      Host host,
      KademliaOptions options,
      RoutingTable table,
      SubnetCounts subnets,
      ReportedAddresses reported,
      PeerQuery query,
      KademliaCounters counters,
      Runnable changed) {
    this.host = host;
    this.options = options;
    this.table = table;
    this.subnets = subnets;
    this.reported = reported;
    this.query = query;
    this.counters = counters;
    this.changed = changed;
  }

  /// Reconsiders a peer for the routing table when identify reports its protocols.
  void identified(Connection connection, PeerInfo info) {
    PeerId peer = connection.remotePeer();
    if (!info.protocols().contains(options.protocol())) {
      leave(peer);
      return;
    }
    TableEntry contact = table.get(peer);
    if (contact != null) {
      introduce(contact, connection, info);
      if (contact.isSuspect()) {
        check(peer, List.of());
      }
      return;
    }
    TableEntry newcomer = newContact(connection, info);
    if (unidentified.remove(peer)) {
      enter(newcomer);
      return;
    }
    switch (place(newcomer)) {
      case FREE -> check(peer, List.of());
      case FULL -> waitForPlace(newcomer);
      case CROWDED -> counters.refusedPeers++;
      case TAKEN, NONE -> {}
    }
  }

  /// Refreshes or adds the routing table entry of a peer that has responded to a query.
  void answered(PeerId peer) {
    Connection connection = host.connection(peer);
    PeerInfo info = connection == null ? null : connection.info();
    if (connection == null || info == null) {
      awaitIdentification(peer);
      return;
    }
    if (!info.protocols().contains(options.protocol())) {
      return;
    }
    TableEntry contact = table.get(peer);
    if (contact != null && hasMoved(contact, connection)) {
      // Re-add a contact whose subnet has changed, so that the subnet limits apply again.
      leave(peer);
      contact = null;
    }
    if (contact != null) {
      boolean returned = contact.isSuspect();
      introduce(contact, connection, info);
      table.answered(contact, now());
      if (returned) {
        changed.run();
      }
      return;
    }
    enter(newContact(connection, info));
  }

  private void awaitIdentification(PeerId peer) {
    if (unidentified.size() >= MAX_UNIDENTIFIED) {
      unidentified.remove(unidentified.iterator().next());
    }
    unidentified.add(peer);
  }

  void disconnected(PeerId peer) {
    unidentified.remove(peer);
  }

  private boolean hasMoved(TableEntry contact, Connection connection) {
    IpNetwork here = subnets.of(connection.remoteAddress());
    return here != null && !here.equals(contact.subnet);
  }

  private void enter(TableEntry newcomer) {
    if (newcomer.addresses().isEmpty()) {
      // Skip a peer without a dialable address.
      return;
    }
    switch (place(newcomer)) {
      case FREE -> {
        table.add(newcomer, now());
        changed.run();
      }
      case FULL -> waitForPlace(newcomer);
      case CROWDED -> counters.refusedPeers++;
      case TAKEN, NONE -> {}
    }
  }

  /// Updates the routing table after a failed query to a peer.
  void failed(PeerId peer) {
    TableEntry contact = table.get(peer);
    Bucket bucket = bucketOf(peer);
    bucket.removeSpare(peer);
    boolean wasThere = contact != null && !contact.isSuspect();
    if (contact != null) {
      contact.failed(now());
    }
    if (bucket.worstSuspect() != null) {
      checkLastSpare(bucket);
    }
    if (wasThere) {
      changed.run();
    }
  }

  private void leave(PeerId peer) {
    boolean known = table.get(peer) != null;
    table.remove(peer);
    bucketOf(peer).removeSpare(peer);
    if (known) {
      changed.run();
    }
  }

  /// Probes the newest replacement candidate, which replaces a failing contact if it responds.
  private void checkLastSpare(Bucket bucket) {
    List<TableEntry> spares = bucket.spares();
    if (!spares.isEmpty()) {
      TableEntry spare = spares.getLast();
      check(spare.peer, spare.addresses());
    }
  }

  /// Handles a newcomer to a full bucket, by probing whether its least recently seen contact is
  /// alive.
  private void waitForPlace(TableEntry newcomer) {
    Bucket bucket = table.bucket(newcomer.key, now());
    bucket.addSpare(newcomer);
    TableEntry oldest = bucket.oldest();
    if (now() - oldest.seenAt() >= FRESH_MILLIS) {
      check(oldest.peer, oldest.addresses());
    }
  }

  /// Probes a peer's liveness with a query for this node's own id.
  void check(PeerId peer, List<Multiaddr> addresses) {
    if (queued.contains(peer) || waiting.size() >= MAX_WAITING) {
      return;
    }
    queued.add(peer);
    waiting.add(new PeerAddresses(peer, addresses));
    proceed();
  }

  private void proceed() {
    while (running < PARALLELISM && !waiting.isEmpty()) {
      running++;
      PeerAddresses next = waiting.remove();
      query
          .ask(next, host.peerId().bytes())
          .onComplete(_ -> host.loop().execute(() -> checked(next.peer())));
    }
  }

  private void checked(PeerId peer) {
    running--;
    queued.remove(peer);
    proceed();
  }

  private TableEntry newContact(Connection connection, PeerInfo info) {
    IpNetwork subnet = subnets.of(connection.remoteAddress());
    TableEntry newcomer = new TableEntry(connection.remotePeer(), subnet, List.of(), now());
    introduce(newcomer, connection, info);
    return newcomer;
  }

  private void introduce(TableEntry contact, Connection connection, PeerInfo info) {
    contact.addresses(addresses(connection, info));
    if (connection.isInitiator()) {
      contact.reachedAt(connection.remoteAddress().withoutPeer());
    }
  }

  /// The addresses that a peer reported, the proven (dialled) one first.
  private List<Multiaddr> addresses(Connection connection, PeerInfo info) {
    PeerId peer = connection.remotePeer();
    List<Multiaddr> all = new ArrayList<>();
    if (connection.isInitiator()) {
      all.add(connection.remoteAddress().withoutPeer());
    }
    for (Multiaddr address : reported.usableBy(info.addresses(), connection.remoteAddress())) {
      PeerId named = address.peer();
      Multiaddr bare = address.withoutPeer();
      if ((named == null || named.equals(peer)) && !all.contains(bare)) {
        all.add(bare);
      }
    }
    return all.subList(0, Math.min(all.size(), KademliaMessage.MAX_ADDRESSES));
  }

  private RoutingTable.Place place(TableEntry newcomer) {
    return table.placeFor(newcomer.peer, newcomer.key, newcomer.subnet, now());
  }

  private Bucket bucketOf(PeerId peer) {
    return table.bucket(KademliaKey.of(peer), now());
  }

  private long now() {
    return host.loop().now();
  }
}
