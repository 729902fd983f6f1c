package dev.parley.node.replication.roster;

import dev.parley.base.async.Alarm;
import dev.parley.libp2p.AdmissionPolicy;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Guest;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.MessageBudget;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.replication.verification.PeerBytes;
import dev.parley.node.replication.verification.RecordVerifier;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes a libp2p host a node of a private network. Confined to the libp2p event loop.
public final class PrivatePeers implements AdmissionPolicy {

  private static final Logger LOG = LoggerFactory.getLogger(PrivatePeers.class);

  private static final long TICK_MILLIS = 1_000;

  /// The tick interval of a single node, which only has to notice changes of its own addresses.
  private static final long IDLE_TICK_MILLIS = 10_000;

  /// The dial interval of a removed node, whose removal may still become unauthorized.
  private static final long REMOVED_DIAL_MILLIS = 3_600_000;

  /// The length of a removed node's dial window: enough to retry dials that have timed out.
  private static final long REMOVED_WINDOW_MILLIS = 60_000;

  private static final StreamLimits STREAMS = new StreamLimits(4, 4);

  private final Host host;
  private final RosterOptions options;
  private final RosterNodes nodes;
  private final JoinSessions sessions;
  private final RosterSync sync;
  private final OwnAddresses own;
  private final NodeIdentities identities;
  private final NodeDialer dialer;
  private final PeerBytes bytes;
  private final MessageBudget budget = new MessageBudget(Long.MAX_VALUE);
  private final Alarm ticks;
  private boolean isStarted;
  private boolean removed;

  /// When a removed node may next begin to dial, and until when it may dial now.
  private long nextWindow;

  private long windowEnd;

  /// Must be called before the host listens. No peer is admitted until the roster is loaded.
  public PrivatePeers(
      Host host, RosterOptions options, RosterStore store, RecordVerifier verifier) {
    this.host = host;
    this.options = options;
    ticks = host.loop().alarm(this::tick);
    List<PeerId> introducers = options.introducers().stream().map(Multiaddr::peer).toList();
    nodes = new RosterNodes(store, host.peerId(), introducers, this::changed);
    JoinContext context = new JoinContext(host, options.network(), nodes, store, verifier);
    sessions = new JoinSessions(context);
    sync = new RosterSync(context);
    own = new OwnAddresses(host, options);
    identities = new NodeIdentities(context, own);
    dialer = new NodeDialer(host);
    bytes = verifier.peerBytes();
    bytes.countStrangers(store::rosterStatuses);
    host.admissionPolicy(this);
    host.handle(JoinContext.PROTOCOL, STREAMS, this::serve);
    host.addListener(dialer);
  }

  /// Reads the roster, and begins to publish this node's identity and to dial the others.
  public Future<Void> start() {
    isStarted = true;
    ticks.within(TICK_MILLIS);
    options.url().onComplete(_ -> host.loop().execute(identities::refresh));
    return nodes.refresh().onSuccess(_ -> tick());
  }

  public void rosterChanged(RosterSummary roster) {
    nodes.update(roster);
  }

  /// Compares the roster with a connected peer. Fails if the peer is no longer connected then.
  public Future<Void> compareRoster(PeerId peer) {
    return sync.compare(peer);
  }

  /// Whether a peer is a node of the roster.
  public boolean isNode(PeerId peer) {
    return nodes.contains(peer);
  }

  /// Whether this node knows that it is no longer in the roster.
  public boolean isRemoved() {
    return removed;
  }

  /// Whether the roster has no other node than this one.
  public boolean isOnlyNode() {
    return nodes.all().equals(List.of(nodes.self()));
  }

  /// Whether the last dial to another node of the roster has failed.
  public boolean missesNode() {
    return dialer.anyFails();
  }

  /// Returns why the last dial failed, by the id of each node that is not connected.
  public Map<String, String> dialErrors() {
    return dialer.errors();
  }

  private void changed() {
    if (isStarted) {
      ticks.within(TICK_MILLIS);
    }
    for (Connection connection : host.connections()) {
      if (!connection.isClosed() && !nodes.accepts(connection.remotePeer())) {
        LOG.info(
            "disconnecting the peer {}, which is not in this node's copy of the roster",
            connection.remotePeer());
        host.disconnect(connection.remotePeer(), "it is not in the roster");
      }
    }
    if (removed == nodes.isRemoved()) {
      return;
    }
    removed = !removed;
    if (removed) {
      LOG.warn(
          "this node was removed from its network, and the other nodes refuse it. It asks them"
              + " once an hour, and comes back if an admin undoes the removal or adds it again");
      openWindow();
    } else {
      LOG.info("this node is in its network again");
      dialer.reset();
    }
  }

  private void openWindow() {
    windowEnd = host.loop().now() + REMOVED_WINDOW_MILLIS;
    nextWindow = host.loop().now() + REMOVED_DIAL_MILLIS;
    dialer.reset();
  }

  private void tick() {
    ticks.within(isOnlyNode() && identities.isOwnCurrent() ? IDLE_TICK_MILLIS : TICK_MILLIS);
    if (removed && host.loop().now() >= nextWindow) {
      openWindow();
    }
    bytes.checkAuthors();
    identities.refresh();
    if (whyNotDial() == null) {
      dialer.dial(addressesOfNodes());
    }
  }

  /// Returns the dial addresses of all nodes. An introducer's initial addresses are kept, since
  /// they may be the only reachable ones.
  private Map<PeerId, Set<Multiaddr>> addressesOfNodes() {
    Map<PeerId, Set<Multiaddr>> found = new LinkedHashMap<>();
    for (NodeIdentities.Published node : identities.all()) {
      found.put(
          node.peer(),
          new LinkedHashSet<>(node.addresses().stream().filter(own::mayDial).toList()));
    }
    for (Multiaddr address : options.introducers()) {
      if (address.host() != null) {
        found
            .computeIfAbsent(address.peer(), _ -> new LinkedHashSet<>())
            .add(address.withoutPeer());
      }
    }
    found.keySet().removeIf(peer -> !nodes.accepts(peer));
    return found;
  }

  @Override
  public String protocol() {
    return JoinContext.PROTOCOL;
  }

  @Override
  public boolean expects(PeerId peer) {
    return nodes.accepts(peer);
  }

  @Override
  public @Nullable String whyNotDial() {
    return removed && host.loop().now() >= windowEnd
        ? "this node was removed from its network, and dials only once an hour"
        : null;
  }

  @Override
  public void arrived(Guest guest) {
    sessions.add(guest);
  }

  /// Serves a join-protocol stream. The limits on stream count and message length bound its memory,
  /// so it needs no budget.
  private void serve(Stream stream) {
    Connection connection = stream.connection();
    Requests.answer(
        stream, host.loop(), JoinContext.REQUESTS, budget, request -> answer(connection, request));
  }

  private Future<Buffer> answer(Connection connection, Buffer request) {
    if (connection.isClosed()) {
      return Future.failedFuture("the connection is closed");
    }
    JoinSession session = sessions.of(connection);
    return session == null
        ? sync.answer(connection, JoinRequest.decode(request))
        : session.answer(request);
  }

  /// Stops dialling. The host should be closed next.
  public void close() {
    ticks.close();
    host.removeListener(dialer);
  }
}
