package dev.parley.node.sync;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.replication.verification.Replica.Stored;
import dev.parley.protocol.Limits;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The scheduler of anti-entropy sync, which repairs what gossip has missed. It usually runs one
/// [SyncSession] at a time: promptly after a peer connects and while the replicas differ, and
/// periodically otherwise. Confined to the libp2p event loop.
public final class Sync implements PeerListener {

  private static final Logger LOG = LoggerFactory.getLogger(Sync.class);

  /// The first session begins after a random delay, so that two nodes do not begin together.
  private static final int MAX_FIRST_DELAY_MILLIS = 250;

  /// The maximum number of concurrent sessions: one that makes progress, plus stalled ones.
  /// Sessions with inbound peers are ignored when an outbound peer is next.
  private static final int MAX_SESSIONS = 3;

  private final Host host;
  private final Loop loop;
  private final RecordVerifier verifier;
  private final long tickMillis;
  private final SyncProtocol protocol;
  private final PeerPenalties penalties;
  private final FirstSync firstSync;
  private final SyncCounters counters = new SyncCounters();

  /// The connected peers, least recently synced first.
  private final Map<PeerId, PeerSync> peers = new LinkedHashMap<>();

  /// Peers that should not wait for the next tick.
  private final Set<PeerId> urgent = new LinkedHashSet<>();

  /// The running sessions, oldest first.
  private final Map<PeerId, SyncSession> sessions = new LinkedHashMap<>();

  /// Whether a periodic session is due, with the least recently synced peer and ahead of all urgent
  /// ones.
  private boolean tickDue;

  /// The peer whose session starts when the running bulk transfer ends.
  private @Nullable PeerSync deferred;

  private Function<PeerId, Future<Void>> preparation = _ -> Future.succeededFuture();
  private Function<PeerId, Future<LongConsumer>> positions = _ -> Future.succeededFuture(_ -> {});
  private boolean active;

  /// Registers the sync protocol's handlers. Must be called before the host listens.
  ///
  /// @param tickMillis how often a node compares itself with a peer when nothing differs
  public Sync(Host host, RecordVerifier verifier, long tickMillis) {
    this.host = host;
    this.loop = host.loop();
    this.verifier = verifier;
    this.tickMillis = tickMillis;
    this.firstSync = new FirstSync(loop);
    this.penalties = new PeerPenalties(host);
    this.protocol = new SyncProtocol(host, verifier, verifier.workers(), this::received);
    protocol.exemptFromLimit(id -> peers.containsKey(id) && isUnlimited(peers.get(id)));
    host.addListener(this);
  }

  /// Sets a step that comes first in each session; if it fails, the session does.
  public void beforeEachSession(Function<PeerId, Future<Void>> step) {
    preparation = step;
  }

  /// Lets the sessions with siblings confirm their positions.
  public void confirm(SiblingPositions siblings) {
    positions = siblings::beforeSession;
  }

  /// Starts initiating sync sessions.
  public void start() {
    active = true;
    compareClocks();
    scheduleTick();
    startSessions();
  }

  /// Accounts for records from a peer, whether they were pulled or pushed.
  private void received(PeerId peer, Stored records) {
    counters.stored += records.stored();
    counters.refused += records.forged();
    if (records.forged() > 0) {
      penalties.add(peer, records.forged());
    }
  }

  /// Whether a peer speaks the sync protocol.
  public static boolean isSupportedBy(PeerInfo info) {
    return info.speaks(SyncProtocol.ID);
  }

  @Override
  public void identified(Connection connection, PeerInfo info) {
    PeerId id = connection.remotePeer();
    if (isSupportedBy(info) && !peers.containsKey(id)) {
      PeerSync peer = new PeerSync(id, loop.now(), connection.isInitiator());
      peers.put(id, peer);
      scheduleUrgent(peer, loop.random().nextInt(MAX_FIRST_DELAY_MILLIS));
    }
  }

  @Override
  public void disconnected(PeerId id) {
    PeerSync peer = peers.remove(id);
    urgent.remove(id);
    if (peer == deferred) {
      deferred = null;
    }
    if (peer != null && !peer.states().isEmpty()) {
      LOG.info("lost peer {}; {} still connected", id, peers.size());
    }
  }

  private void scheduleUrgent(PeerSync peer, long delayMillis) {
    if (peer.scheduleUrgent()) {
      loop.schedule(delayMillis, () -> makeUrgent(peer));
    }
  }

  private void makeUrgent(PeerSync peer) {
    peer.urgentStarted();
    if (peers.get(peer.peer()) == peer) {
      urgent.add(peer.peer());
      startSessions();
    }
  }

  /// Adds jitter of a quarter, so that nodes which started together do not tick together.
  private void scheduleTick() {
    long delay = tickMillis * 3 / 4 + loop.random().nextInt((int) Math.max(1, tickMillis / 2));
    loop.schedule(delay, this::tick);
  }

  private void tick() {
    if (!active) {
      return;
    }
    compareClocks();
    tickDue = true;
    boolean full = sessions.size() >= MAX_SESSIONS;
    if (full
        && sessions.values().stream().allMatch(SyncSession::isStalled)
        && peers.values().stream().anyMatch(this::mayBeAsked)) {
      sessions.values().iterator().next().abort("it stalled, and other peers wait");
    }
    startSessions();
    scheduleTick();
  }

  private void compareClocks() {
    verifier.compareClocks(PeerSync.clocks(peers.values(), loop.now(), verifier.nowMs()));
  }

  private void startSessions() {
    for (PeerSync next = next(); next != null; next = next()) {
      if (sessions.values().stream().anyMatch(SyncSession::mayBeBulkTransfer)) {
        defer(next);
        return;
      }
      deferred = null;
      startSession(next);
    }
  }

  /// Reserves the next session for a peer, so that it waits for one transfer at most.
  private void defer(PeerSync peer) {
    if (deferred == null) {
      deferred = peer;
      loop.schedule(SyncSession.STARTUP_MILLIS, this::startSessions);
    }
  }

  /// The peer whose session may start now.
  private @Nullable PeerSync next() {
    if (!active) {
      return null;
    }
    if (deferred != null) {
      return deferred;
    }
    if (tickDue) {
      PeerSync leastRecent = first(peers.values());
      // Keep the periodic session due while running sessions block all peers.
      tickDue = leastRecent == null && !sessions.isEmpty();
      if (leastRecent != null) {
        return leastRecent;
      }
    }
    urgent.removeIf(id -> !mayBeAsked(requireNonNull(peers.get(id))));
    return first(urgent.stream().map(peers::get).toList());
  }

  private @Nullable PeerSync first(Collection<PeerSync> candidates) {
    return candidates.stream()
        .filter(this::mayStart)
        .filter(this::mayBeAsked)
        .findFirst()
        .orElse(null);
  }

  private boolean mayBeAsked(PeerSync peer) {
    return !sessions.containsKey(peer.peer())
        && peer.mayBeAsked(loop.now())
        && (isUnlimited(peer) || verifier.debtMillis(peer.peer().toString()) == 0);
  }

  /// Whether a peer is exempt from the bandwidth limit: a new node must be able to bootstrap from
  /// its outbound peers.
  private boolean isUnlimited(PeerSync peer) {
    return peer.isDialled() && isCatchingUp();
  }

  /// Whether a session may start. Only one makes progress at a time, to avoid duplicate transfers.
  /// But an outbound peer waits for an inbound one only during a bulk transfer, or strangers could
  /// starve it by taking turns with a few records each.
  private boolean mayStart(PeerSync peer) {
    List<SyncSession> before =
        sessions.values().stream()
            .filter(session -> session.peer().isDialled() || !peer.isDialled())
            .toList();
    return before.size() < MAX_SESSIONS && before.stream().allMatch(SyncSession::isStalled);
  }

  private void startSession(PeerSync peer) {
    urgent.remove(peer.peer());
    peers.remove(peer.peer());
    peers.put(peer.peer(), peer);
    SyncSession session = new SyncSession(loop, peer, counters, this::received);
    sessions.put(peer.peer(), session);
    // An exception in the preparation must fail this session, and not the tick that starts it.
    Future<LongConsumer> position =
        Future.succeededFuture(peer.peer())
            .compose(preparation)
            .compose(_ -> positions.apply(peer.peer()));
    session
        .run(protocol, position.mapEmpty())
        .onComplete(done -> {
          sessions.remove(peer.peer());
          if (done.succeeded()) {
            position.result().accept(session.completeBeforeMs());
            succeeded(session);
          } else {
            failed(session, done.cause());
          }
          startSessions();
        });
  }

  private void succeeded(SyncSession session) {
    counters.sessions++;
    PeerSync peer = session.peer();
    peer.succeeded();
    peer.ended(session.summary());
    compareClocks();
    if (session.isEqual()) {
      LOG.debug("synced with {} in {} ms: no differences", peer.peer(), session.millis());
    } else {
      LOG.info("synced with {} in {} ms: {}", peer.peer(), session.millis(), session.summary());
    }
    if (completesInitialSync(session) && peer.markCaughtUp()) {
      LOG.info(
          "caught up with peer {}; {} records received from peers since the start",
          peer.peer(),
          verifier.received().stored());
    }
    if (session.isFinished()) {
      firstSync.sessionFinished(session.millis());
    }
    if (!session.isFinished()) {
      scheduleUrgent(peer, 0);
    } else if (peer.isConverging(session.stored(), session.differences())) {
      scheduleUrgent(peer, peer.nextDelay(tickMillis));
    }
  }

  /// Whether a session has fetched all records from before the connection, by the clocks of both
  /// nodes. The first sessions leave the newest ones to gossip, which has missed them.
  private boolean completesInitialSync(SyncSession session) {
    long connectedMillis = loop.now() - session.peer().connectedAt();
    return connectedMillis - session.millis() >= Limits.LIVE_EDGE_MS
        && session.completeBeforeMs() >= verifier.nowMs() - connectedMillis;
  }

  private void failed(SyncSession session, Throwable cause) {
    counters.failures++;
    PeerSync peer = session.peer();
    if (session.stored() == 0) {
      peer.failed(loop.now());
    } else {
      scheduleUrgent(peer, peer.nextDelay(tickMillis));
    }
    boolean notStored = Unavailable.isLocal(cause);
    peer.ended((notStored ? NetworkState.Peer.NOT_STORED : "failed: ") + cause.getMessage());
    LOG.info(
        "sync with {} failed after {} ms, {} new records and {} bytes: {}",
        peer.peer(),
        session.millis(),
        session.stored(),
        session.bytes(),
        cause.getMessage());
  }

  /// The score of a peer: 0, or negative if it sent forged records.
  public double score(PeerId peer) {
    return penalties.score(peer);
  }

  /// Whether there are peers, but none was found to have the same records yet.
  public boolean isCatchingUp() {
    return !peers.isEmpty() && peers.values().stream().noneMatch(PeerSync::wasEqual);
  }

  /// Completes when a session has fetched all of a peer's records, or the initial sync times out.
  public Future<Void> firstSync() {
    return firstSync.await(
        () -> sessions.values().stream().anyMatch(one -> one.stored() > 0 && !one.isStalled()));
  }

  /// Returns the warnings about persistently failing sync sessions.
  public List<Warning> warnings() {
    return SyncWarning.of(peers.values());
  }

  /// Returns the per-domain results of the last sync session with a peer; empty before the first.
  public List<NetworkState.DomainState> domainsOf(PeerId peer) {
    PeerSync known = peers.get(peer);
    return known == null ? List.of() : known.states();
  }

  /// How far a peer's clock is ahead of this node's.
  public @Nullable Long clockOf(PeerId peer) {
    PeerSync known = peers.get(peer);
    return known == null ? null : known.clockAhead(loop.now(), verifier.nowMs());
  }

  /// How the last session with a peer ended; empty before the first.
  public String lastSessionWith(PeerId peer) {
    PeerSync known = peers.get(peer);
    return known == null ? "" : known.lastSession();
  }

  public NetworkState.Sync state() {
    return counters.state(verifier.signatureChecks());
  }

  /// Stops answering peers and opening sessions; open sessions end with the host.
  public void close() {
    active = false;
    host.removeListener(this);
    protocol.close();
  }
}
