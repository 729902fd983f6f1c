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

/**
 * Decides which peers enter the routing table: only connected servers that have answered a query.
 * Reports of others don't count.
 */
final class TableAdmission {

  /** Enough to fill the table of a large network step by step. */
  private static final int MAX_WAITING = 64;

  private static final int PARALLELISM = 4;

  /** Peers that answered before identify had finished. */
  private static final int MAX_UNIDENTIFIED = 256;

  /** A contact that answered within this time isn't checked again. */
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

  /** A connected peer reported its protocols. */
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

  /** A peer answered a query: it stays in the table, or is added. */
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
      // Its subnet has changed, so the limits are checked again.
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
      // Without a dialable address it is useless, for others and for this node.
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

  /** A query to a peer failed. */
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

  /** Checks the newest candidate; if it answers, it replaces a failing contact. */
  private void checkLastSpare(Bucket bucket) {
    List<TableEntry> spares = bucket.spares();
    if (!spares.isEmpty()) {
      TableEntry spare = spares.get(spares.size() - 1);
      check(spare.peer, spare.addresses());
    }
  }

  /** The bucket is full: checks whether the oldest contact still answers. */
  private void waitForPlace(TableEntry newcomer) {
    Bucket bucket = table.bucket(newcomer.key, now());
    bucket.addSpare(newcomer);
    TableEntry oldest = bucket.oldest();
    if (now() - oldest.seenAt() >= FRESH_MILLIS) {
      check(oldest.peer, oldest.addresses());
    }
  }

  /** Checks a peer by a query for this node's own id, which is useful anyway. */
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
          .onComplete(outcome -> host.loop().execute(() -> checked(next.peer())));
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

  /** The addresses that a peer reported, the proven (dialled) one first. */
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
