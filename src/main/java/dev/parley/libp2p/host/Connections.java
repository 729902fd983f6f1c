package dev.parley.libp2p.host;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.keys.PeerId;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The connection manager: tracks a host's open connections by peer, and trims the least used when
/// there are too many.
final class Connections {

  /// The grace period in which a new connection is not trimmed.
  static final long GRACE_MILLIS = 20_000;

  /// The delay before a redundant connection is closed, by which both sides have chosen the same
  /// primary one.
  static final long REDUNDANT_MILLIS = 10_000;

  /// The window within which two connections to a peer are treated as a simultaneous dial.
  private static final long SIMULTANEOUS_MILLIS = 10_000;

  /// The maximum number of connections per peer. It allows for a simultaneous dial, and for dead
  /// connections after a restart.
  private static final int MAX_PER_PEER = 4;

  interface Watcher {

    void opened(PeerConnection connection, boolean first);

    void closed(PeerConnection connection, boolean last, Throwable cause);
  }

  private record Peer(StreamCounts counts, List<PeerConnection> connections) {}

  private final PeerId self;
  private final HostContext context;
  private final Watcher watcher;
  private final Map<PeerId, Peer> peers = new LinkedHashMap<>();
  private final Map<PeerId, Set<String>> protectedBy = new LinkedHashMap<>();
  private int count;

  Connections(PeerId self, HostContext context, Watcher watcher) {
    this.self = self;
    this.context = context;
    this.watcher = watcher;
  }

  /// Whether one more connection fits within the hard limit, after trimming others if necessary.
  boolean makeRoom() {
    return count < context.limits().hardLimit() || trim() > 0;
  }

  void add(PeerConnection connection) {
    PeerId remote = connection.remotePeer();
    Peer peer = peers.computeIfAbsent(remote, _ -> new Peer(new StreamCounts(), new ArrayList<>()));
    connection.countIn(peer.counts);
    peer.connections.add(connection);
    count++;
    connection.start(this::removed);
    watcher.opened(connection, peer.connections.size() == 1);
    dropOldest(remote);
    if (count > context.limits().highWater()) {
      trim();
    }
  }

  private void dropOldest(PeerId remote) {
    List<PeerConnection> open = of(remote);
    if (open.size() > MAX_PER_PEER) {
      PeerConnection primary = primary(remote);
      open.stream()
          .filter(connection -> connection != primary)
          .findFirst()
          .ifPresent(oldest -> oldest.close("the peer has newer connections"));
    }
  }

  private void removed(PeerConnection connection, Throwable cause) {
    Peer peer = peers.get(connection.remotePeer());
    if (peer == null || !peer.connections.remove(connection)) {
      return;
    }
    count--;
    boolean last = peer.connections.isEmpty();
    if (last) {
      peers.remove(connection.remotePeer());
    }
    watcher.closed(connection, last, cause);
  }

  int count() {
    return count;
  }

  int peerCount() {
    return peers.size();
  }

  List<PeerConnection> all() {
    List<PeerConnection> open = new ArrayList<>(count);
    for (Peer peer : peers.values()) {
      addOpen(peer, open);
    }
    return open;
  }

  /// The open connections to a peer, the oldest first.
  List<PeerConnection> of(PeerId remote) {
    List<PeerConnection> open = new ArrayList<>();
    Peer peer = peers.get(remote);
    if (peer != null) {
      addOpen(peer, open);
    }
    return open;
  }

  private static void addOpen(Peer peer, List<PeerConnection> open) {
    for (PeerConnection connection : peer.connections) {
      if (!connection.isClosed()) {
        open.add(connection);
      }
    }
  }

  /// Returns the connection for new streams. After a simultaneous dial both sides choose the one
  /// dialled by the smaller peer id; otherwise it is the newest, since a peer that dials again has
  /// lost the old one.
  @Nullable PeerConnection primary(PeerId remote) {
    List<PeerConnection> open = of(remote);
    if (open.isEmpty()) {
      return null;
    }
    PeerConnection newest = open.getLast();
    for (int i = open.size() - 1; i >= 0; i--) {
      PeerConnection older = open.get(i);
      boolean atOnce = newest.openedAt() - older.openedAt() <= SIMULTANEOUS_MILLIS;
      if (atOnce && isPreferred(older)) {
        return older;
      }
    }
    return newest;
  }

  private boolean isPreferred(PeerConnection connection) {
    return connection.isInitiator() == (self.compareTo(connection.remotePeer()) < 0);
  }

  void protect(PeerId peer, String tag) {
    protectedBy.computeIfAbsent(peer, _ -> new LinkedHashSet<>()).add(tag);
  }

  void unprotect(PeerId peer, String tag) {
    protectedBy.computeIfPresent(
        peer,
        (_, tags) -> {
          tags.remove(tag);
          return tags.isEmpty() ? null : tags;
        });
  }

  /// Closes surplus connections, and redundant ones that this host dialled.
  void sweep() {
    if (all().size() > context.limits().highWater()) {
      trim();
    }
    for (PeerConnection connection : all()) {
      if (connection.isInitiator() && isRedundant(connection)) {
        connection.close("another connection to the peer is in use");
      }
    }
  }

  /// Whether to close a duplicate connection. Only its dialer does, or each side could close a
  /// different one.
  private boolean isRedundant(PeerConnection connection) {
    PeerConnection primary = primary(connection.remotePeer());
    long settled = context.loop().now() - REDUNDANT_MILLIS;
    return connection != primary
        && requireNonNull(primary).openedAt() <= settled
        && connection.lastUsedAt() <= settled
        && connection.streamsInUse() == 0;
  }

  /// Closes the least used connections down to the low-water mark; returns how many.
  private int trim() {
    List<PeerConnection> open = all();
    int surplus = open.size() - context.limits().lowWater();
    long newest = context.loop().now() - GRACE_MILLIS;
    List<PeerConnection> chosen =
        open.stream()
            .filter(each -> each.openedAt() <= newest)
            .filter(each -> !protectedBy.containsKey(each.remotePeer()))
            .sorted(
                Comparator.comparingInt(PeerConnection::streamsInUse)
                    .thenComparingLong(PeerConnection::lastUsedAt))
            .limit(Math.max(0, surplus))
            .toList();
    context.counters().trimmed += chosen.size();
    chosen.forEach(each -> each.close("there are too many connections"));
    return chosen.size();
  }

  Future<Void> closeAll(String reason) {
    List<Future<Void>> closed = new ArrayList<>();
    for (Peer peer : List.copyOf(peers.values())) {
      for (PeerConnection connection : List.copyOf(peer.connections)) {
        closed.add(connection.close(reason));
      }
    }
    return Future.join(closed).mapEmpty();
  }
}
