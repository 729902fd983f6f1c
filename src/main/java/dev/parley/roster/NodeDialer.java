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
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

  /** A node that is being dialled, or is not connected. */
  private static final class Target {
    private Set<Multiaddr> addresses = Set.of();
    private long due = Long.MIN_VALUE;
    private long delay = FIRST_DELAY_MILLIS;
    private long dialledAt;
    private boolean dialling;
    private String refusal;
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

  /** Dials all addresses at once; the host makes one connection. */
  private void dial(PeerId peer, Target target) {
    dials++;
    target.dialling = true;
    target.dialledAt = loop.now();
    target.due = loop.now() + target.delay / 2 + loop.random().nextInt((int) target.delay / 2);
    target.delay = Math.min(MAX_DELAY_MILLIS, 2 * target.delay);
    List<Future<Connection>> attempts =
        target.addresses.stream().map(address -> host.connect(address.withPeer(peer))).toList();
    Future.any(attempts).onComplete(done -> dialled(peer, target, done.cause()));
  }

  private void dialled(PeerId peer, Target target, Throwable failure) {
    dials--;
    target.dialling = false;
    boolean refused = failure instanceof Libp2pException known && known.reason() == Reason.DENIED;
    if (refused && !failure.getMessage().equals(target.refusal)) {
      target.refusal = failure.getMessage();
      LOG.info("exchanging no records with the node {}: {}", peer, target.refusal);
    } else if (failure != null) {
      LOG.debug("the node {} cannot be reached: {}", peer, failure.getMessage());
    }
  }

  @Override
  public void disconnected(PeerId peer) {
    Target target = targets.get(peer);
    if (target != null && loop.now() - target.dialledAt >= STABLE_MILLIS) {
      target.refusal = null;
      reset(target);
    }
  }
}
