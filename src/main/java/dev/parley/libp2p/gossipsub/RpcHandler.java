package dev.parley.libp2p.gossipsub;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.gossipsub.Rpc.Prune;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decodes and handles the RPCs of peers, depending on their score; a limited number of messages in
/// each loop turn.
final class RpcHandler {

  /// The behaviour penalty for a malformed RPC. Honest peers send none, so two within seconds cause
  /// a ban.
  static final double MALFORMED_POINTS = 4;

  /// The behaviour penalty for each RPC of a graylisted peer. A few dozen in a minute cause a ban.
  static final double IGNORED_POINTS = 0.25;

  /// How long a peer's IHAVEs are ignored after an oversized RPC: longer than implementations
  /// advertise a message.
  private static final long TOO_LONG_MILLIS = 10_000;

  /// The maximum number of messages per event loop turn, which bounds the time spent verifying
  /// signatures.
  static final int MESSAGES_PER_TICK = 200;

  private static final Logger LOG = LoggerFactory.getLogger(RpcHandler.class);

  private static final long BAN_MILLIS = 600_000;

  private final RpcReader reader;
  private final Topics topics;
  private final Collection<Peer> peers;
  private final MessageReceiver receiver;
  private final LazyPush gossip;
  private final Scores scores;
  private final PubSubCounters counters;
  private final RouterHost network;
  private final Loop loop;
  private boolean closed;

  /// Whether an RPC waits for the next turn. Only one may, since a decoded RPC can take megabytes;
  /// meanwhile others are handled in one piece.
  private boolean deferring;

  RpcHandler(
      RpcReader reader,
      Topics topics,
      Collection<Peer> peers,
      MessageReceiver receiver,
      LazyPush gossip,
      Scores scores,
      PubSubCounters counters,
      RouterHost network,
      Loop loop) {
    this.reader = reader;
    this.topics = topics;
    this.peers = peers;
    this.receiver = receiver;
    this.gossip = gossip;
    this.scores = scores;
    this.counters = counters;
    this.network = network;
    this.loop = loop;
  }

  void close() {
    closed = true;
  }

  void received(Peer peer, byte[] encoded) {
    if (peer.gone || closed) {
      return;
    }
    if (isGraylisted(peer)) {
      ignored(peer);
      return;
    }
    Rpc rpc;
    try {
      rpc = reader.read(encoded, peer.id);
    } catch (MalformedException e) {
      malformed(peer, e);
      return;
    }
    counters.unknownTopics += rpc.unknownTopics;
    counters.refused += rpc.surplus;
    rpc.subscriptions.forEach(subscription -> topics.onSubscription(peer, subscription));
    take(peer, rpc, 0);
  }

  /// Drops a graylisted peer's RPC. A peer graylisted for its own behaviour is penalized further,
  /// until it is banned.
  private void ignored(Peer peer) {
    counters.refused++;
    if (scores.scoreWithoutColocation(peer.stats) < Scores.GRAYLIST_THRESHOLD) {
      scores.penalize(peer.stats, IGNORED_POINTS);
      banIfHostile(peer);
    }
  }

  /// Handles messages from an index on; reading from the peer is paused until all are done.
  private void take(Peer peer, Rpc rpc, int from) {
    int all = rpc.messages.size();
    int to = deferring ? all : Math.min(from + MESSAGES_PER_TICK, all);
    for (int i = from; i < to && acceptsRpcsFrom(peer); i++) {
      receiver.receive(peer, rpc.messages.get(i));
    }
    if (to < all && acceptsRpcsFrom(peer)) {
      if (from == 0) {
        peer.hold();
      }
      deferring = true;
      loop.execute(() -> {
        deferring = false;
        take(peer, rpc, to);
      });
      return;
    }
    if (acceptsRpcsFrom(peer)) {
      control(peer, rpc);
    }
    banIfHostile(peer);
    if (from > 0) {
      peer.release();
    }
  }

  /// Whether the peer's RPCs are still handled: handlers may have disconnected it or lowered its
  /// score.
  private boolean acceptsRpcsFrom(Peer peer) {
    return !peer.gone && !closed && !isGraylisted(peer);
  }

  private boolean isGraylisted(Peer peer) {
    return !peer.direct && scores.score(peer.stats) < Scores.GRAYLIST_THRESHOLD;
  }

  private void control(Peer peer, Rpc rpc) {
    gossip.announced(peer, rpc.announcements);
    gossip.wanted(peer, rpc.wanted);
    for (JoinedTopic topic : rpc.grafts) {
      topic.mesh().grafted(peer);
    }
    for (Prune prune : rpc.prunes) {
      prune.topic().mesh().pruned(peer, prune);
    }
    for (MessageId id : rpc.unwanted) {
      counters.refused += peer.unwanted.add(id.hash(), peers.size()) ? 0 : 1;
    }
  }

  /// Penalizes a peer slightly for an oversized RPC, and suspends requests to that peer. An honest
  /// peer with a higher limit may forward such a message, and will announce it again.
  void tooLong(Peer peer, long length) {
    if (peer.gone || closed) {
      return;
    }
    LOG.debug("{} sent an RPC of {} bytes", peer, length);
    counters.refused++;
    peer.askedAgainAt = loop.now() + TOO_LONG_MILLIS;
    scores.penalize(peer.stats, IGNORED_POINTS);
    banIfHostile(peer);
  }

  void malformed(Peer peer, MalformedException reason) {
    LOG.debug("{} sent an unreadable RPC: {}", peer, reason.getMessage());
    peer.fault = "its gossip cannot be read";
    counters.malformed++;
    scores.penalize(peer.stats, MALFORMED_POINTS);
    peer.link.refuse();
    banIfHostile(peer);
  }

  void banIfHostile(Peer peer) {
    if (!peer.gone
        && !peer.direct
        && scores.scoreWithoutColocation(peer.stats) < Scores.BAN_THRESHOLD) {
      LOG.info("{} is disconnected for {} minutes: {}", peer, BAN_MILLIS / 60_000, peer.fault);
      network.ban(peer.id, BAN_MILLIS, "pubsub score");
    }
  }
}
