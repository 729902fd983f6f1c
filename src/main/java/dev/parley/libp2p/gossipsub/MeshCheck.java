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

/**
 * Detects mesh peers that don't receive or don't send any more, although they are connected. Each
 * peer is asked (IWANT) for recent messages that it must have, which every implementation answers.
 * After some requests without an answer this host connects again, or if it has just done so, takes
 * others into its meshes.
 *
 * <p>Without messages nothing is asked, so a quiet network stays quiet.
 */
final class MeshCheck {

  static final long INTERVAL_MILLIS = 10_000;

  /** A peer may have refused a message that this host accepted, but not this often. */
  static final int MAX_UNANSWERED = 3;

  /** After a reconnect, the same peer isn't reconnected for this time. */
  static final long RECONNECT_MILLIS = 600_000;

  /** The most reconnects within that time, so that many false peers can't cause many dials. */
  static final int MAX_RECONNECTS = 8;

  /** One valid message is enough for an answer; an attacker can't choose all of several. */
  private static final int IDS = 3;

  private static final Logger LOG = LoggerFactory.getLogger(MeshCheck.class);

  /** What is known about a peer. */
  static final class State {
    private final List<MessageId> asked = new ArrayList<>(0);
    private long askedAt;
    private long dueAt = Long.MIN_VALUE;
    private int unanswered;

    /** Whether it sent a message that was not asked for here. */
    private boolean pushes;

    /** A message has arrived from the peer. */
    void arrived(PeerStats stats, MessageId id) {
      if (asked.contains(id)) {
        reset(stats);
      } else {
        pushes = true;
      }
    }

    /** The peer has answered, or has left a mesh and so may not be asked again. */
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

  /**
   * @param maxLength longer messages are not asked for: peers were told not to send them
   *     (IDONTWANT)
   */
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
            due.computeIfAbsent(peer, key -> new ArrayList<>()).add(message.messageId());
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
      // It has nothing to send, or has forgotten that this host wants messages.
      topics.repeat(peer);
    }
    state.pushes = false;
    state.asked.clear();
    state.asked.addAll(RandomChoice.some(ids, IDS, loop().random()));
    state.askedAt = now;
    peer.outbox.want(List.copyOf(state.asked));
    context.wake().accept(peer);
  }

  /** Counts an unanswered request; true if the peer is given up. */
  private boolean isSilent(Peer peer, long now) {
    if (peer.stats.silentSince == PeerStats.NOT_SILENT) {
      peer.stats.silentSince = peer.check.askedAt;
    }
    if (++peer.check.unanswered < MAX_UNANSWERED) {
      return false;
    }
    if (!mayReconnect(peer, now) || !reconnect(peer, now)) {
      // The peer may be grafted again after a backoff.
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
