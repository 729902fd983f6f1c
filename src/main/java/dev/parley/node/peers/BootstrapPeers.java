package dev.parley.node.peers;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Backoff;
import dev.parley.base.failure.FailureText;
import dev.parley.base.failure.SocketFailures;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.ConnectionRules;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.address.AddressProtocol;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.address.WebSocketAddress;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.peers.Redialer;
import dev.parley.node.bus.network.NetworkState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Dials the bootstrap peers as long as the node runs, with exponential backoff. This heals a
/// network partition. A peer that is named by a URL alone is whoever answers there.
final class BootstrapPeers implements PeerListener {

  private static final Logger LOG = LoggerFactory.getLogger(BootstrapPeers.class);

  private static final String TAG = "bootstrap";
  private static final long CHECK_MILLIS = 1_000;

  /// The backoff while this node has too few peers.
  private static final Backoff NEEDED = new Backoff(1_000, 15_000);

  /// The backoff while this node has enough other peers.
  private static final Backoff OPTIONAL = new Backoff(1_000, 60_000);

  /// The backoff while there are enough other peers and this one keeps closing its connections.
  private static final Backoff OVERLOADED = new Backoff(30_000, 1_800_000);

  /// A peer that closes a connection sooner than this probably has too many connections.
  private static final long STABLE_MILLIS = 600_000;

  /// A peer that closes a connection sooner than this, without identify, has refused it.
  private static final long REFUSAL_MILLIS = 5_000;

  private final Host host;
  private final ConnectionRules rules;
  private final Map<PeerId, Target> targets = new LinkedHashMap<>();

  /// The peers that are named by a URL, as long as their peer id is not known.
  private final List<Target> unidentified = new ArrayList<>();

  private Loop.@Nullable Timer timer;
  private boolean closed;

  /// A bootstrap peer and its last dials.
  private static final class Target {

    private final Redialer dialer;
    private final List<Multiaddr> addresses = new ArrayList<>(1);

    /// Whether the peer is configured in the settings.
    private boolean fixed;

    /// The peer's addresses that were configured without a peer id.
    private final List<Multiaddr> learnedAt = new ArrayList<>(0);

    private long connectedAt;

    /// The number of consecutive connections that were closed early.
    private int closings;

    /// Whether the peer responded to identify on the last connection.
    private boolean identified;

    /// Whether the peer closed the last connection right after the handshake, which indicates a
    /// rejection.
    private boolean refuses;

    /// Why the last dial failed.
    private @Nullable Throwable failure;

    /// The peer id that answered the last dial instead of this one.
    private @Nullable PeerId otherPeer;

    private Target(Host host) {
      dialer = new Redialer(host);
    }

    private boolean isDue(long now, boolean hasOthers) {
      boolean overloaded = hasOthers && dialer.failures() == 0 && closings > 0;
      Backoff backoff = overloaded ? OVERLOADED : hasOthers ? OPTIONAL : NEEDED;
      return dialer.dueAt(backoff, Math.max(dialer.failures(), closings)) <= now;
    }
  }

  private BootstrapPeers(Host host, ConnectionRules rules) {
    this.host = host;
    this.rules = rules;
  }

  static BootstrapPeers start(Host host, List<Multiaddr> addresses, ConnectionRules rules) {
    BootstrapPeers peers = new BootstrapPeers(host, rules);
    // Skip this node's own address, so that all nodes can share one bootstrap list.
    addresses.stream()
        .filter(address -> !host.peerId().equals(address.peer()))
        .forEach(address -> peers.add(address, true));
    return peers;
  }

  /// Adds a peer, or another address of one.
  ///
  /// @param fixed whether the settings name it
  void add(Multiaddr address, boolean fixed) {
    PeerId peer = address.peer();
    Target target = targets.get(peer);
    target = target == null ? new Target(host) : target;
    target.fixed |= fixed;
    if (!target.addresses.contains(address)) {
      target.addresses.add(address);
    }
    if (peer == null) {
      unidentified.add(target);
    } else {
      targets.put(peer, target);
      host.protect(peer, TAG);
    }
    if (timer == null) {
      host.addListener(this);
      timer = host.loop().every(CHECK_MILLIS, this::dialDue);
    }
    // Dial later, after all addresses of the same batch have been added.
    host.loop().execute(this::dialDue);
  }

  /// Stops dialling a peer.
  void remove(PeerId peer) {
    targets.remove(peer);
    host.unprotect(peer, TAG);
  }

  /// Whether the settings name a peer.
  boolean isFixed(PeerId peer) {
    return targets.containsKey(peer) && targets.get(peer).fixed;
  }

  /// The peers whose id is known, with their addresses.
  List<NetworkState.Bootstrap> states() {
    List<NetworkState.Bootstrap> states = new ArrayList<>();
    targets.forEach((peer, target) -> states.add(state(peer, target)));
    return states;
  }

  /// Returns why the last dial failed, by the id or URL of each peer that is not connected.
  Map<String, String> dialErrors() {
    Map<String, String> errors = new LinkedHashMap<>();
    targets.forEach((peer, target) -> {
      if (target.failure != null && host.connection(peer) == null) {
        errors.put(
            peer.toString(), isDetailed(target) ? FailureText.of(target.failure) : "see the log");
      }
    });
    for (Target target : unidentified) {
      if (target.failure != null) {
        errors.put(
            requireNonNull(WebSocketAddress.of(target.addresses.getFirst())).url(),
            FailureText.of(target.failure));
      }
    }
    return errors;
  }

  private NetworkState.Bootstrap state(PeerId peer, Target target) {
    boolean connected = host.connection(peer) != null;
    return new NetworkState.Bootstrap(
        peer.toString(),
        target.addresses.stream().map(address -> address.withoutPeer().toString()).toList(),
        connected,
        target.fixed,
        connected || target.failure == null ? "" : failure(target));
  }

  /// Whether the details of a failure may be shown. They are hidden for a DNS name that an operator
  /// added: the name may resolve to the node's own network, and the details would allow a port
  /// scan.
  private static boolean isDetailed(Target target) {
    return target.fixed || target.addresses.stream().noneMatch(BootstrapPeers::isName);
  }

  /// Returns the kind of failure.
  private static String failure(Target target) {
    boolean detailed = isDetailed(target);
    Reason reason = target.failure instanceof Libp2pException known ? known.reason() : null;
    if (reason == Reason.IDENTITY) {
      return "wrong_peer";
    } else if (reason == Reason.DENIED) {
      return "denied";
    } else if (detailed && reason == Reason.TIMEOUT) {
      return "timeout";
    }
    return detailed && SocketFailures.isRefused(requireNonNull(target.failure))
        ? "refused"
        : "other";
  }

  private static boolean isName(Multiaddr address) {
    AddressProtocol kind = address.parts().getFirst().protocol();
    return kind != AddressProtocol.IP4 && kind != AddressProtocol.IP6;
  }

  /// Returns the unexpected peer id that a failed dial has reached.
  static @Nullable PeerId answered(Throwable failure) {
    return failure instanceof Libp2pException known ? known.answered() : null;
  }

  /// Bootstrap peers at whose address another peer id answered.
  Map<PeerId, PeerId> replaced() {
    Map<PeerId, PeerId> found = new LinkedHashMap<>();
    targets.forEach((peer, target) -> {
      if (target.otherPeer != null) {
        found.put(peer, target.otherPeer);
      }
    });
    return found;
  }

  /// Whether any bootstrap peer rejects this node right after the handshake.
  boolean anyRefuses() {
    return targets.values().stream().anyMatch(target -> target.refuses);
  }

  /// Returns why the last dial to some bootstrap peer was denied.
  @Nullable String denial() {
    return Stream.concat(targets.values().stream(), unidentified.stream())
        .filter(target ->
            target.failure instanceof Libp2pException known && known.reason() == Reason.DENIED)
        .map(target -> target.failure.getMessage())
        .findFirst()
        .orElse(null);
  }

  /// Whether any bootstrap peer is missing from this node's allowlist.
  boolean anyUnlisted() {
    return targets.keySet().stream().anyMatch(rules::isUnlisted);
  }

  boolean contains(PeerId peer) {
    return targets.containsKey(peer);
  }

  int size() {
    return targets.size() + unidentified.size();
  }

  int connectedCount() {
    return (int) targets.keySet().stream().filter(peer -> host.connection(peer) != null).count();
  }

  void close() {
    closed = true;
    if (timer != null) {
      timer.cancel();
      host.removeListener(this);
      targets.keySet().forEach(peer -> host.unprotect(peer, TAG));
    }
  }

  @Override
  public void connected(Connection connection) {
    Target target = targets.get(connection.remotePeer());
    if (target != null) {
      target.connectedAt = host.loop().now();
      target.dialer.connected();
      target.otherPeer = null;
      target.identified = false;
    }
  }

  @Override
  public void identified(Connection connection, PeerInfo info) {
    Target target = targets.get(connection.remotePeer());
    if (target != null && !target.identified) {
      target.identified = true;
      target.refuses = false;
      LOG.info("the bootstrap peer {} is connected", connection.remotePeer());
    }
  }

  @Override
  public void disconnected(PeerId peer) {
    Target target = targets.get(peer);
    if (target == null) {
      return;
    }
    target.dialer.waitFromNow();
    long lasted = host.loop().now() - target.connectedAt;
    target.closings = lasted >= STABLE_MILLIS ? 0 : target.closings + 1;
    boolean refuses = !target.identified && lasted < REFUSAL_MILLIS;
    if (!refuses) {
      LOG.info("the bootstrap peer {} is disconnected", peer);
    } else if (!target.refuses) {
      LOG.warn(
          "the connection to the bootstrap peer {} closed immediately, retrying: it may belong to a"
              + " private network; if not, check that its p2p.allow_peers lists {}",
          peer,
          host.peerId());
    }
    target.refuses = refuses;
  }

  private void dialDue() {
    if (closed) {
      return;
    }
    long now = host.loop().now();
    boolean hasOthers = ConnectionSummary.of(host).areEnough();
    // Iterate over copies, since a dial that fails synchronously may modify the collections.
    new LinkedHashMap<>(targets)
        .forEach((peer, target) -> {
          if (host.connection(peer) == null && target.isDue(now, hasOthers)) {
            dial(peer, target);
          }
        });
    List.copyOf(unidentified).stream()
        .filter(target -> target.isDue(now, hasOthers))
        .forEach(this::identify);
  }

  private void identify(Target target) {
    Multiaddr address = target.addresses.getFirst();
    target
        .dialer
        .dial(List.of(address))
        .onComplete(
            connection -> {
              unidentified.remove(target);
              learned(address, connection);
            },
            failure -> {
              target.failure = failure;
              if (host.peerId().equals(answered(failure))) {
                unidentified.remove(target);
              } else {
                logFailure(
                    requireNonNull(WebSocketAddress.of(address)).url(),
                    target,
                    FailureText.of(failure));
              }
            });
  }

  private void learned(Multiaddr address, Connection connection) {
    if (closed) {
      return;
    }
    PeerId peer = connection.remotePeer();
    add(address.withPeer(peer), true);
    requireNonNull(targets.get(peer)).learnedAt.add(address);
    LOG.info(
        "the bootstrap peer {} has the peer id {}",
        requireNonNull(WebSocketAddress.of(address)).url(),
        peer);
    connected(connection);
    if (connection.info() != null) {
      identified(connection, connection.info());
    }
  }

  /// Rediscovers the peer id behind a bootstrap URL, after another peer has responded there.
  private void learnAgain(PeerId peer, Target target) {
    for (Multiaddr address : target.learnedAt) {
      target.addresses.remove(address.withPeer(peer));
      add(address, true);
    }
    target.learnedAt.clear();
    if (target.addresses.isEmpty()) {
      remove(peer);
    }
  }

  private void dial(PeerId peer, Target target) {
    target
        .dialer
        .dial(target.addresses)
        .onComplete(_ -> target.failure = null, failure -> failed(peer, target, failure));
  }

  private void failed(PeerId peer, Target target, Throwable failure) {
    target.failure = failure;
    target.refuses = false;
    target.otherPeer = answered(failure);
    if (target.otherPeer != null && !target.learnedAt.isEmpty()) {
      learnAgain(peer, target);
      return;
    }
    String reason =
        rules.isUnlisted(peer)
            ? "p2p.allow_peers of this node does not list it"
            : FailureText.of(target.failure);
    logFailure(peer.toString(), target, reason);
  }

  private static void logFailure(String peer, Target target, String reason) {
    if (target.dialer.failures() == 1) {
      LOG.warn("the bootstrap peer {} is unreachable, retrying: {}", peer, reason);
    } else {
      LOG.debug("the bootstrap peer {} cannot be reached: {}", peer, reason);
    }
  }
}
