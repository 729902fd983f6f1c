package dev.parley.libp2p.kad;

import dev.parley.base.Backoff;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Dials bootstrap peers and known peers, with exponential backoff, while the routing table is
/// empty.
final class BootstrapDialer {

  /// The maximum number of bootstrap addresses; more are ignored.
  private static final int MAX_SEEDS = 64;

  /// How many peers of the address book are tried in each round.
  private static final int REMEMBERED = 8;

  private static final Backoff BACKOFF = new Backoff(1_000, 60_000);

  private final Host host;
  private final RoutingTable table;
  private final Consumer<Connection> connected;
  private final Set<Multiaddr> seeds = new LinkedHashSet<>();
  private Loop.@Nullable Timer next;
  private int rounds;
  private boolean closed;

  /// @param connected called with each connection to a bootstrap peer, also if it existed before
  BootstrapDialer(Host host, RoutingTable table, Consumer<Connection> connected) {
    this.host = host;
    this.table = table;
    this.connected = connected;
  }

  void add(List<Multiaddr> more) {
    for (Multiaddr seed : more) {
      if (seeds.size() < MAX_SEEDS && !host.peerId().equals(seed.peer())) {
        seeds.add(seed);
      }
    }
  }

  /// Starts dialling bootstrap peers, unless that is already running.
  void open() {
    if (next == null && !closed) {
      rounds = 0;
      dialAndReschedule();
    }
  }

  /// Stops dialling bootstrap peers, once the routing table has a contact.
  void entered() {
    if (next != null) {
      next.cancel();
      next = null;
    }
  }

  void close() {
    closed = true;
    entered();
  }

  private void dialAndReschedule() {
    long pause = BACKOFF.jittered(rounds++, host.loop().random());
    next = host.loop().schedule(pause, this::dialAndReschedule);
    seeds.forEach(this::connect);
    remembered().forEach(peer -> host.connect(peer).onSuccess(connected::accept));
  }

  /// Dials a bootstrap peer that is not in the routing table, to heal a network partition.
  void retryOneSeed() {
    List<Multiaddr> missing = new ArrayList<>();
    for (Multiaddr seed : seeds) {
      PeerId peer = seed.peer();
      TableEntry contact = peer == null ? null : table.get(peer);
      if (contact == null || contact.isSuspect()) {
        missing.add(seed);
      }
    }
    if (!missing.isEmpty()) {
      connect(missing.get(host.loop().random().nextInt(missing.size())));
    }
  }

  private void connect(Multiaddr seed) {
    host.connect(seed).onSuccess(connected::accept);
  }

  private List<PeerId> remembered() {
    List<PeerId> peers = new ArrayList<>(host.addressBook().peers());
    peers.remove(host.peerId());
    Collections.shuffle(peers, host.loop().random());
    return peers.subList(0, Math.min(peers.size(), REMEMBERED));
  }
}
