package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.Loop;
import java.util.ArrayList;
import java.util.List;

/// Queues messages in the outboxes of peers, and flushes these once in a loop turn.
final class MessageDispatcher {

  /// The number of mesh peers that are forwarded a redundant copy of a message that its publisher
  /// has already sent them.
  private static final int SPARE_COPIES = 2;

  private final GossipOptions options;
  private final OutboxBudget budget;
  private final Scores scores;
  private final PubSubCounters counters;
  private final Loop loop;
  private List<Peer> awake = new ArrayList<>();

  MessageDispatcher(
      GossipOptions options,
      OutboxBudget budget,
      Scores scores,
      PubSubCounters counters,
      Loop loop) {
    this.options = options;
    this.budget = budget;
    this.scores = scores;
    this.counters = counters;
    this.loop = loop;
  }

  /// Schedules a flush at the end of this loop turn, so that messages are sent together.
  void wake(Peer peer) {
    if (!peer.outbox.schedule()) {
      return;
    }
    awake.add(peer);
    if (awake.size() == 1) {
      loop.execute(this::flush);
    }
  }

  /// Flushes the outboxes as far as their streams are writable, so that only slow peers lose
  /// messages to the memory budget.
  void flush() {
    List<Peer> flushed = awake;
    awake = new ArrayList<>();
    flushed.forEach(this::flush);
    budget.enforce(loop.now());
  }

  void flush(Peer peer) {
    if (!peer.gone) {
      peer.outbox.flush(peer.link, peer.unwanted, loop.now());
    }
  }

  /// Publishes a message of this host; returns the number of peers that it is sent to.
  int publish(EncodedMessage message) {
    JoinedTopic topic = message.joinedTopic();
    if (options.mesh().floodPublish()) {
      return publish(message, topic.subscribers(), true);
    }
    if (!topic.isSubscribed()) {
      return publish(message, topic.fanout().used(), false) + publishBeside(message);
    }
    int sent = publish(message, topic.mesh().peers(), false) + publishBeside(message);
    int missing = options.mesh().degree() - topic.mesh().peers().size();
    return missing <= 0 ? sent : sent + publish(message, strangers(topic, missing), false);
  }

  private int publish(EncodedMessage message, Iterable<Peer> targets, boolean onlyTrusted) {
    int sent = 0;
    for (Peer peer : targets) {
      if ((!onlyTrusted || isTrusted(peer)) && peer.outbox.publish(message, loop.now())) {
        wake(peer);
        sent++;
      }
    }
    return sent;
  }

  private int publishBeside(EncodedMessage message) {
    return publish(message, message.joinedTopic().outsideMesh(), true);
  }

  /// Selects subscribers outside the mesh, to publish to while the mesh is too small.
  private List<Peer> strangers(JoinedTopic topic, int count) {
    List<Peer> strangers = new ArrayList<>();
    for (Peer peer : topic.subscribers()) {
      if (!peer.isBesideMeshes() && !topic.mesh().peers().contains(peer) && isTrusted(peer)) {
        strangers.add(peer);
      }
    }
    return RandomChoice.some(strangers, count, loop.random());
  }

  private boolean isTrusted(Peer peer) {
    return peer.direct || scores.score(peer.stats) >= Scores.PUBLISH_THRESHOLD;
  }

  /// Forwards a message to peers that don't have it.
  void forward(EncodedMessage message, Peer source, List<Peer> others) {
    JoinedTopic topic = message.joinedTopic();
    List<Peer> served = new ArrayList<>();
    for (Peer peer : topic.mesh().peers()) {
      if (has(peer, message, source, others)) {
        continue;
      }
      if (message.wasSentTo(peer.id)) {
        served.add(peer);
      } else {
        forward(message, peer);
      }
    }
    forwardToSome(message, served);
    // Also forwards to direct and FloodSub peers, which are few and usually absent.
    for (Peer peer : topic.outsideMesh()) {
      if (isTrusted(peer) && !has(peer, message, source, others)) {
        forward(message, peer);
      }
    }
  }

  private static boolean has(Peer peer, EncodedMessage message, Peer source, List<Peer> others) {
    return peer == source
        || message.isFrom(peer.id)
        || peer.unwanted.contains(message.messageId().hash())
        || others.contains(peer);
  }

  /// Sends a redundant copy to some of the peers that the publisher has served, and an IHAVE to the
  /// rest, in case the publisher's copy is late or lost.
  private void forwardToSome(EncodedMessage message, List<Peer> served) {
    RandomChoice.shuffled(served, loop.random());
    for (int i = 0; i < served.size(); i++) {
      Peer peer = served.get(i);
      if (i < SPARE_COPIES || !message.joinedTopic().mesh().withhold(peer, message.messageId())) {
        forward(message, peer);
      }
    }
  }

  private void forward(EncodedMessage message, Peer peer) {
    if (peer.outbox.forward(message, loop.now())) {
      counters.forwarded++;
      wake(peer);
    }
  }

  /// Sends IDONTWANT to the mesh, even before the message is validated.
  void dontWant(EncodedMessage message, Peer source) {
    for (Peer peer : message.joinedTopic().mesh().peers()) {
      if (peer != source && peer.protocol.hasIdontwant()) {
        peer.outbox.dontWant(message.messageId());
        wake(peer);
      }
    }
  }
}
