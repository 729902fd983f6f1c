package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A liveness probe for mesh peers that are connected but no longer send or receive. Each peer is
/// sent an IWANT for recent messages that it must have. After several unanswered probes the host
/// reconnects, or prunes the peer if it has just done so.
///
/// Probes need recent messages, so an idle network stays idle.
final class MeshCheck {

  static final long INTERVAL_MILLIS = 10_000;

  /// The number of unanswered probes after which a peer is considered dead. It tolerates a peer
  /// that rejected an occasional message.
  static final int MAX_UNANSWERED = 3;

  /// The minimum interval between reconnects to the same peer.
  static final long RECONNECT_MILLIS = 600_000;

  /// The maximum number of reconnects per [#RECONNECT_MILLIS], so that Sybil peers cannot trigger
  /// many dials.
  static final int MAX_RECONNECTS = 8;

  /// The message ids per probe. One response suffices, and an attacker cannot choose all of them.
  private static final int IDS = 3;

  private static final Logger LOG = LoggerFactory.getLogger(MeshCheck.class);

  /// The liveness probe state of one peer.
  static final class State {
    private final List<MessageId> asked = new ArrayList<>(0);
    private long askedAt;
    private long dueAt = Long.MIN_VALUE;
    private int unanswered;

    /// Whether the peer has sent a message that no probe requested.
    private boolean pushes;

    /// Records a message from the peer, which may be the response to a probe.
    void arrived(PeerStats stats, MessageId id) {
      if (asked.contains(id)) {
        reset(stats);
      } else {
        pushes = true;
      }
    }

    /// Clears the probe state, after the peer has responded or has left a mesh.
    void reset(PeerStats stats) {
      asked.clear();
      unanswered = 0;
      stats.silentSince = PeerStats.NOT_SILENT;
    }
  }

  private final MessageCache cache;
  private final Topics topics;
  private final MeshContext context;
  private final RouterHost network;
  private final PubSubCounters counters;
  private final int maxLength;
  private final Map<PeerId, Long> reconnected = new HashMap<>();

  /// @param maxLength the largest message to probe for, since peers were sent IDONTWANT for larger
  ///   ones
  MeshCheck(
      MessageCache cache,
      Topics topics,
      MeshContext context,
      RouterHost network,
      PubSubCounters counters,
      int maxLength) {
    this.cache = cache;
    this.topics = topics;
    this.context = context;
    this.network = network;
    this.counters = counters;
    this.maxLength = maxLength;
  }

  void heartbeat() {
    long now = loop().now();
    Map<Peer, List<MessageId>> due = new LinkedHashMap<>();
    for (EncodedMessage message : cache.settled()) {
      if (message.dataLength() < maxLength) {
        for (Peer peer : message.joinedTopic().mesh().peers()) {
          if (isDue(peer.check, now)) {
            due.computeIfAbsent(peer, _ -> new ArrayList<>()).add(message.messageId());
          }
        }
      }
    }
    due.forEach((peer, ids) -> check(peer, ids, now));
  }

  private Loop loop() {
    return context.loop();
  }

  private static boolean isDue(State state, long now) {
    if (state.dueAt == Long.MIN_VALUE) {
      state.dueAt = now + INTERVAL_MILLIS;
    }
    return state.dueAt <= now;
  }

  private void check(Peer peer, List<MessageId> ids, long now) {
    State state = peer.check;
    state.dueAt = now + INTERVAL_MILLIS;
    if (!state.asked.isEmpty() && isSilent(peer, now)) {
      return;
    }
    if (!state.pushes) {
      // Resend the subscriptions: the peer either has nothing to send, or has lost them, and then
      // grafts this host again. A GRAFT could cross the peer's PRUNE, and would be penalized.
      topics.introduce(peer);
    }
    state.pushes = false;
    state.asked.clear();
    state.asked.addAll(RandomChoice.some(ids, IDS, loop().random()));
    state.askedAt = now;
    peer.outbox.want(List.copyOf(state.asked));
    context.wake().accept(peer);
  }

  /// Counts an unanswered probe; returns true if the peer is now considered dead.
  private boolean isSilent(Peer peer, long now) {
    if (peer.stats.silentSince == PeerStats.NOT_SILENT) {
      peer.stats.silentSince = peer.check.askedAt;
    }
    if (++peer.check.unanswered < MAX_UNANSWERED) {
      return false;
    }
    if (!mayReconnect(peer, now) || !reconnect(peer, now)) {
      // Prunes the peer instead of reconnecting. It may be grafted again after a backoff.
      topics.all().forEach(topic -> topic.mesh().drop(peer));
    }
    return true;
  }

  private boolean mayReconnect(Peer peer, long now) {
    reconnected.values().removeIf(at -> now - at >= RECONNECT_MILLIS);
    return reconnected.size() < MAX_RECONNECTS && !reconnected.containsKey(peer.id);
  }

  private boolean reconnect(Peer peer, long now) {
    reconnected.put(peer.id, now);
    if (!network.reconnect(peer.id)) {
      return false;
    }
    LOG.info("{} answers nothing in gossip: connecting again", peer);
    counters.reconnects++;
    return true;
  }
}
