package dev.parley.node.peers;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostStats.Refusal;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.Warning.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warns when a node has lost its network: no bootstrap peer and no node of its private network can
/// be reached or accepts it, or peers connect and leave at once, because they expect another peer
/// id at its address.
final class IsolationWarning implements PeerListener {

  /// How long the node must be isolated before it warns; longer than a peer's restart.
  static final long DELAY_MILLIS = 60_000;

  private static final Logger LOG = LoggerFactory.getLogger(IsolationWarning.class);

  /// How many peers must expect another peer id before the node warns. A single one may have
  /// disconnected by chance.
  private static final long MIN_VISITORS = 2;

  private final Host host;
  private final BootstrapPeers bootstrap;
  private final long delayMillis;
  private final Loop.Timer timer;
  private BooleanSupplier missesRosterNode = () -> false;
  private long aloneSince;
  private boolean hadPeer;

  /// The number of peers that had expected another peer id when the node lost its last peer.
  private long visitorsBefore;

  private List<Warning> warnings = List.of();

  private IsolationWarning(Host host, BootstrapPeers bootstrap, long delayMillis) {
    this.host = host;
    this.bootstrap = bootstrap;
    this.delayMillis = delayMillis;
    aloneSince = host.loop().now();
    timer = host.loop().every(delayMillis / 12, this::check);
  }

  static IsolationWarning watch(Host host, BootstrapPeers bootstrap, long delayMillis) {
    IsolationWarning isolation = new IsolationWarning(host, bootstrap, delayMillis);
    host.addListener(isolation);
    return isolation;
  }

  /// Sets a private node's check for whether dials to another roster node are failing.
  void watchRoster(BooleanSupplier missesNode) {
    missesRosterNode = missesNode;
  }

  List<Warning> warnings() {
    return warnings;
  }

  void close() {
    timer.cancel();
    host.removeListener(this);
  }

  @Override
  public void identified(Connection connection, PeerInfo info) {
    check();
  }

  @Override
  public void disconnected(PeerId peer) {
    updatePeers();
  }

  private void updatePeers() {
    boolean hasPeer = hasPeer();
    if (hadPeer && !hasPeer) {
      aloneSince = host.loop().now();
      visitorsBefore = visitors();
    }
    hadPeer = hasPeer;
  }

  /// Whether a peer has accepted this node. A rejecting peer is also connected briefly, but never
  /// responds to identify.
  private boolean hasPeer() {
    long settled = host.loop().now() - delayMillis / 6;
    return host.connections().stream()
        .anyMatch(connection -> connection.info() != null || connection.openedAt() <= settled);
  }

  private void check() {
    List<Warning> found = new ArrayList<>(2);
    updatePeers();
    if (!hadPeer && host.loop().now() - aloneSince >= delayMillis) {
      if (visitors() - visitorsBefore >= MIN_VISITORS) {
        found.add(new Warning(Code.NO_PEERS, unexpected()));
      } else if (bootstrap.size() > 0) {
        found.add(new Warning(Code.NO_PEERS, unreached()));
      } else if (missesRosterNode.getAsBoolean()) {
        found.add(
            new Warning(
                Code.NO_PEERS,
                "no other node of the network can be reached, so this node exchanges no"
                    + " messages with them"));
      }
    }
    Map<PeerId, PeerId> replaced = bootstrap.replaced();
    if (!replaced.isEmpty()) {
      found.add(new Warning(Code.WRONG_PEER, wrong(replaced)));
    }
    report(found);
  }

  /// Logs each new isolation warning once.
  private void report(List<Warning> found) {
    found.stream()
        .filter(warning -> !warnings.contains(warning))
        .forEach(warning -> LOG.warn("{}: {}", warning.code(), warning.detail()));
    warnings.stream()
        .map(Warning::code)
        .filter(code -> found.stream().noneMatch(warning -> warning.code() == code))
        .forEach(code -> LOG.info("{}: solved", code));
    warnings = List.copyOf(found);
  }

  private long visitors() {
    return host.stats().refused().getOrDefault(Refusal.UNEXPECTED, 0L);
  }

  private String unexpected() {
    return "no peer is connected: peers come, and leave when they see the peer id "
        + host.peerId()
        + "; if this node has lost its key, restore node.key from a backup, or tell the other"
        + " operators the new address for p2p.bootstrap";
  }

  private String unreached() {
    if (bootstrap.anyUnlisted()) {
      return "no peer is connected: a bootstrap peer is missing in p2p.allow_peers of this node;"
          + " add its peer id there";
    }
    if (bootstrap.anyRefuses()) {
      return "no peer is connected: a bootstrap peer closes each connection at once; ask its"
          + " operator whether it belongs to a private network, or whether its p2p.allow_peers lists "
          + host.peerId();
    }
    if (bootstrap.denial() != null) {
      return "no peer is connected: a bootstrap peer cannot be used, because " + bootstrap.denial();
    }
    return "no peer is connected: none of those in p2p.bootstrap can be reached; check their"
        + " addresses, and the network and firewall on both sides";
  }

  private static String wrong(Map<PeerId, PeerId> replaced) {
    Map.Entry<PeerId, PeerId> first = replaced.entrySet().iterator().next();
    String more = replaced.size() == 1 ? "" : " (and " + (replaced.size() - 1) + " more)";
    return "the bootstrap peer "
        + first.getKey()
        + more
        + " has another peer id now: "
        + first.getValue()
        + " answers at its address; ask its operator, and correct p2p.bootstrap if that is right";
  }
}
