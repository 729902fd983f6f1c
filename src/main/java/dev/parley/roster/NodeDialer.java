package dev.parley.roster;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerId;
import dev.parley.libp2p.PeerListener;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Dials the other nodes of the roster, with exponential backoff. For the loop only. */
final class NodeDialer implements PeerListener {

  private static final Logger LOG = LoggerFactory.getLogger(NodeDialer.class);

  /** With this many connections, no further node is dialled from the list. */
  private static final int MAX_CONNECTED = 64;

  private static final int MAX_DIALS = 8;
  private static final long FIRST_DELAY_MILLIS = 1_000;
  private static final long MAX_DELAY_MILLIS = 30_000;

  /** A connection that ends sooner does not reset the backoff. */
  private static final long STABLE_MILLIS = 10_000;

  /** How long the TCP addresses are tried alone. A firewall may let them hang until the timeout. */
  private static final long WEB_SOCKET_DELAY_MILLIS = 500;

  /** A single failure is not logged: the node may be restarting. */
  private static final int FAILURES_BEFORE_LOG = 2;

  /** A node that is being dialled, or is not connected. */
  private static final class Target {
    private Set<Multiaddr> addresses = Set.of();
    private long due = Long.MIN_VALUE;
    private long delay = FIRST_DELAY_MILLIS;
    private long dialledAt;
    private boolean dialling;
    private int failures;
    private String logged;
  }

  private final Host host;
  private final Loop loop;
  private final Map<PeerId, Target> targets = new LinkedHashMap<>();
  private int dials;

  NodeDialer(Host host) {
    this.host = host;
    this.loop = host.loop();
  }

  /** Dials those of these nodes that are due. A node with new addresses is due at once. */
  void dial(Map<PeerId, Set<Multiaddr>> nodes) {
    targets.keySet().retainAll(nodes.keySet());
    nodes.forEach(
        (peer, addresses) -> {
          Target target = targets.computeIfAbsent(peer, first -> new Target());
          if (!target.addresses.equals(addresses)) {
            target.addresses = addresses;
            reset(target);
          }
        });
    int room = MAX_CONNECTED - host.connections().size();
    targets.entrySet().stream()
        .filter(entry -> isDue(entry.getValue()) && host.connection(entry.getKey()) == null)
        .sorted(Comparator.comparingLong(entry -> entry.getValue().due))
        .limit(Math.max(0, Math.min(room, MAX_DIALS - dials)))
        .toList()
        .forEach(entry -> dial(entry.getKey(), entry.getValue()));
  }

  boolean anyFails() {
    return targets.values().stream().anyMatch(target -> target.failures > 0);
  }

  /** Makes all nodes due. */
  void reset() {
    targets.values().forEach(NodeDialer::reset);
  }

  private static void reset(Target target) {
    target.due = Long.MIN_VALUE;
    target.delay = FIRST_DELAY_MILLIS;
  }

  private boolean isDue(Target target) {
    return !target.dialling && !target.addresses.isEmpty() && target.due <= loop.now();
  }

  private void dial(PeerId peer, Target target) {
    dials++;
    target.dialling = true;
    target.dialledAt = loop.now();
    target.due = loop.now() + target.delay / 2 + loop.random().nextInt((int) target.delay / 2);
    target.delay = Math.min(MAX_DELAY_MILLIS, 2 * target.delay);
    connect(peer, target.addresses).onComplete(done -> dialled(peer, target, done.cause()));
  }

  /** TCP goes first, since it costs less and needs no proxy on the way. */
  private Future<?> connect(PeerId peer, Set<Multiaddr> addresses) {
    List<Multiaddr> tcp = addresses.stream().filter(Multiaddr::isTcp).toList();
    List<Multiaddr> webSocket = addresses.stream().filter(Multiaddr::isWebSocket).toList();
    if (tcp.isEmpty() || webSocket.isEmpty()) {
      return connectAny(peer, addresses);
    }
    Loop.Timer late = loop.schedule(WEB_SOCKET_DELAY_MILLIS, () -> connectAny(peer, webSocket));
    return connectAny(peer, tcp)
        .onComplete(done -> late.cancel())
        .recover(
            first ->
                isRefusal(first)
                    ? Future.failedFuture(first)
                    : connectAny(peer, webSocket)
                        .recover(second -> Future.failedFuture(both(first, second))));
  }

  /** Dials all addresses at once; the host makes one connection. */
  private Future<Void> connectAny(PeerId peer, Collection<Multiaddr> addresses) {
    List<Future<Connection>> attempts =
        addresses.stream().map(address -> host.connect(address.withPeer(peer))).toList();
    return Future.any(attempts).mapEmpty();
  }

  private static Throwable both(Throwable tcp, Throwable webSocket) {
    if (isRefusal(webSocket) || Objects.equals(tcp.getMessage(), webSocket.getMessage())) {
      return webSocket;
    }
    String message = webSocket.getMessage() + "; and before that: " + tcp.getMessage();
    return new Libp2pException(Reason.UNREACHABLE, message);
  }

  private static boolean isRefusal(Throwable failure) {
    return failure instanceof Libp2pException known && known.reason() == Reason.DENIED;
  }

  private void dialled(PeerId peer, Target target, Throwable failure) {
    dials--;
    target.dialling = false;
    target.failures = failure == null ? 0 : target.failures + 1;
    if (failure == null) {
      return;
    }
    String why = String.valueOf(failure.getMessage());
    if (why.equals(target.logged) || !isRefusal(failure) && target.failures < FAILURES_BEFORE_LOG) {
      LOG.debug("the node {} cannot be reached: {}", peer, why);
      return;
    }
    target.logged = why;
    if (isRefusal(failure)) {
      LOG.info("exchanging no records with the node {}: {}", peer, why);
    } else {
      LOG.atLevel(host.connections().isEmpty() ? Level.WARN : Level.INFO)
          .log("the node {} cannot be reached and is tried again: {}", peer, why);
    }
  }

  @Override
  public void disconnected(PeerId peer) {
    Target target = targets.get(peer);
    if (target != null && loop.now() - target.dialledAt >= STABLE_MILLIS) {
      target.logged = null;
      reset(target);
    }
  }
}
