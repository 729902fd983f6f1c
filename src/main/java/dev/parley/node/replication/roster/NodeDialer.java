package dev.parley.node.replication.roster;

import dev.parley.base.Backoff;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.peers.Redialer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Dials the other nodes of the roster, with exponential backoff. Confined to the libp2p event
/// loop.
final class NodeDialer implements PeerListener {

  private static final Logger LOG = LoggerFactory.getLogger(NodeDialer.class);

  /// With this many connections, no further node is dialled from the list.
  private static final int MAX_CONNECTED = 64;

  private static final int MAX_DIALS = 8;
  private static final Backoff BACKOFF = new Backoff(1_000, 30_000);

  /// How many dials that reach another peer are repeated without backoff. A load balancer picks the
  /// wanted node only by chance.
  private static final int MAX_MISDIRECTED = 100;

  /// The minimum lifetime of a connection that resets the dial backoff.
  private static final long STABLE_MILLIS = 10_000;

  /// The number of failed dials before one is logged. A single failure may be just a restart.
  private static final int FAILURES_BEFORE_LOG = 2;

  /// A node that is being dialled, or is not connected.
  private static final class Target {
    private final Redialer dialer;
    private Set<Multiaddr> addresses = Set.of();

    /// Dials since the last stable connection, also those that succeeded.
    private int dials;

    /// Those of the dials that have reached another peer.
    private int misdirected;

    private long dialledAt;
    private @Nullable String logged;
    private @Nullable String error;

    private Target(Host host) {
      dialer = new Redialer(host);
    }

    private long dueAt() {
      return dialer.dueAt(BACKOFF, Math.max(0, dials - Math.min(misdirected, MAX_MISDIRECTED) - 1));
    }

    private void reset() {
      dialer.stopWaiting();
      dials = 0;
      misdirected = 0;
    }
  }

  private final Host host;
  private final Loop loop;
  private final Map<PeerId, Target> targets = new LinkedHashMap<>();
  private int dials;

  NodeDialer(Host host) {
    this.host = host;
    this.loop = host.loop();
  }

  /// Dials those of these nodes that are due. A node with new addresses is due at once.
  void dial(Map<PeerId, Set<Multiaddr>> nodes) {
    targets.keySet().retainAll(nodes.keySet());
    nodes.forEach((peer, addresses) -> {
      Target target = targets.computeIfAbsent(peer, _ -> new Target(host));
      if (!target.addresses.equals(addresses)) {
        target.addresses = addresses;
        target.reset();
      }
    });
    int room = MAX_CONNECTED - host.connections().size();
    targets.entrySet().stream()
        .filter(entry -> isDue(entry.getValue()) && host.connection(entry.getKey()) == null)
        .sorted(Comparator.comparingLong(entry -> entry.getValue().dueAt()))
        .limit(Math.max(0, Math.min(room, MAX_DIALS - dials)))
        .toList()
        .forEach(entry -> dial(entry.getKey(), entry.getValue()));
  }

  boolean anyFails() {
    return targets.values().stream().anyMatch(target -> target.dialer.failures() > 0);
  }

  /// Returns why the last dial failed, by the id of each node that is not connected.
  Map<String, String> errors() {
    Map<String, String> errors = new LinkedHashMap<>();
    targets.forEach((peer, target) -> {
      if (target.error != null && host.connection(peer) == null) {
        errors.put(peer.toString(), target.error);
      }
    });
    return errors;
  }

  /// Resets the dial backoff of all nodes.
  void reset() {
    targets.values().forEach(Target::reset);
  }

  private boolean isDue(Target target) {
    return !target.addresses.isEmpty() && target.dueAt() <= loop.now();
  }

  private void dial(PeerId peer, Target target) {
    dials++;
    target.dials++;
    target.dialledAt = loop.now();
    target
        .dialer
        .dial(target.addresses.stream().map(address -> address.withPeer(peer)).toList())
        .onComplete(done -> dialled(peer, target, done.cause()));
  }

  private static boolean isRefusal(Throwable failure) {
    return failure instanceof Libp2pException known && known.reason() == Reason.DENIED;
  }

  private void dialled(PeerId peer, Target target, @Nullable Throwable failure) {
    dials--;
    if (failure == null) {
      target.error = null;
      return;
    }
    if (failure instanceof Libp2pException known && known.answered() != null) {
      target.misdirected++;
    }
    String why = String.valueOf(failure.getMessage());
    target.error = why;
    if (why.equals(target.logged)
        || !isRefusal(failure) && target.dialer.failures() < FAILURES_BEFORE_LOG) {
      LOG.debug("the node {} cannot be reached: {}", peer, why);
      return;
    }
    target.logged = why;
    if (isRefusal(failure)) {
      LOG.info("exchanging no records with the node {}: {}", peer, why);
    } else {
      LOG.atLevel(host.connections().isEmpty() ? Level.WARN : Level.INFO)
          .log("the node {} is unreachable, retrying: {}", peer, why);
    }
  }

  @Override
  public void disconnected(PeerId peer) {
    Target target = targets.get(peer);
    if (target != null && loop.now() - target.dialledAt >= STABLE_MILLIS) {
      target.logged = null;
      target.reset();
    }
  }
}
