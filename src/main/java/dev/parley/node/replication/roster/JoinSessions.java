package dev.parley.node.replication.roster;

import dev.parley.base.BoundedMap;
import dev.parley.base.async.SerialQueue;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Guest;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The admission handshakes of a private node with its unadmitted peers (guests). Confined to the
/// libp2p event loop.
final class JoinSessions implements JoinSession.Shared {

  private static final Logger LOG = LoggerFactory.getLogger(JoinSessions.class);

  private static final long REMOVAL_MILLIS = 10_000;

  /// The minimum interval between log lines, which strangers can trigger.
  private static final long LINE_MILLIS = 60_000;

  private static final long SAME_PEER_LINE_MILLIS = 3_600_000;

  /// The number of peers for which the times of the last lookup and log line are cached.
  private static final int MAX_REMEMBERED = 256;

  private final JoinContext context;
  private final Loop loop;
  private final Map<Connection, JoinSession> sessions = new HashMap<>();
  private final Map<PeerId, Long> nextLookup = new BoundedMap<>(MAX_REMEMBERED);
  private final Map<PeerId, Long> quietUntil = new BoundedMap<>(MAX_REMEMBERED);
  private final SerialQueue queue = new SerialQueue();
  private long nextLine = Long.MIN_VALUE;

  JoinSessions(JoinContext context) {
    this.context = context;
    this.loop = context.host().loop();
  }

  void add(Guest guest) {
    Connection connection = guest.connection();
    JoinSession session = new JoinSession(context, this, guest);
    sessions.put(connection, session);
    guest.admitted().onComplete(_ -> sessions.remove(connection));
    if (connection.isInitiator()) {
      loop.execute(session::start);
    }
  }

  /// Returns a connection's admission handshake; null once the connection is admitted or closed.
  @Nullable JoinSession of(Connection connection) {
    return sessions.get(connection);
  }

  @Override
  public <T> Future<T> inTurn(Supplier<Future<T>> task) {
    return queue.submit(task);
  }

  @Override
  public boolean mayLookUpRemoval(PeerId peer) {
    return isDue(nextLookup, peer, REMOVAL_MILLIS);
  }

  @Override
  public void refused(PeerId peer, String reason) {
    if (loop.now() >= nextLine && isDue(quietUntil, peer, SAME_PEER_LINE_MILLIS)) {
      nextLine = loop.now() + LINE_MILLIS;
      LOG.info("exchanging no records with the peer {}: {}", peer, reason);
    }
  }

  private boolean isDue(Map<PeerId, Long> next, PeerId peer, long pauseMillis) {
    boolean due = loop.now() >= next.getOrDefault(peer, Long.MIN_VALUE);
    if (due) {
      next.put(peer, loop.now() + pauseMillis);
    }
    return due;
  }
}
