package dev.parley.libp2p.gossipsub;

import dev.parley.base.BoundedMap;
import dev.parley.libp2p.gossipsub.Rpc.Subscription;
import dev.parley.libp2p.pubsub.TopicOptions;
import java.util.BitSet;
import java.util.Collection;
import java.util.Map;

/// The joined topics and their subscribers.
final class Topics {

  /// The number of left topics whose PRUNE backoffs are retained.
  static final int MAX_LEFT = 64;

  private static final int MAX_NAME = 1_024;

  private final GossipRouter router;
  private final TopicTable table;
  private final MeshContext context;
  private final Collection<Peer> peers;
  private final PubSubCounters counters;
  private final BitSet indexes = new BitSet();
  private final Map<String, Backoffs> left = new BoundedMap<>(MAX_LEFT);

  Topics(
      GossipRouter router,
      TopicTable table,
      MeshContext context,
      Collection<Peer> peers,
      PubSubCounters counters) {
    this.router = router;
    this.table = table;
    this.context = context;
    this.peers = peers;
    this.counters = counters;
  }

  Collection<JoinedTopic> all() {
    return table.all();
  }

  JoinedTopic join(String name, TopicOptions options) {
    byte[] bytes = JoinedTopic.bytes(name);
    if (table.contains(name)) {
      throw new IllegalStateException("the topic " + name + " is joined already");
    }
    if (bytes.length == 0 || bytes.length > MAX_NAME) {
      throw new IllegalArgumentException("a topic's name has 1 to " + MAX_NAME + " bytes");
    }
    Backoffs known = left.remove(name);
    int index = indexes.nextClearBit(0);
    indexes.set(index);
    long hash = table.hash(bytes, 0, bytes.length);
    JoinedTopic topic =
        new JoinedTopic(
            router, index, name, hash, options, context, known == null ? new Backoffs() : known);
    table.add(topic);
    for (Peer peer : peers) {
      if (peer.otherTopics.contains(hash)) {
        peer.otherTopics.remove(hash);
        topic.add(peer);
      }
      if (options.subscribe()) {
        announce(peer, topic, true);
      }
    }
    topic.mesh().open();
    return topic;
  }

  void leave(JoinedTopic topic) {
    topic.mesh().close();
    table.remove(topic);
    indexes.clear(topic.index());
    left.put(topic.name(), topic.mesh().backoffs());
    for (Peer peer : peers) {
      if (topic.subscribers().contains(peer)) {
        rememberOther(peer, topic.hash());
      }
      if (topic.options().subscribe()) {
        announce(peer, topic, false);
      }
    }
    topic.clear();
  }

  private void announce(Peer peer, JoinedTopic topic, boolean subscribe) {
    peer.outbox.subscription(topic.name(), subscribe);
    context.wake().accept(peer);
  }

  /// Sends all subscriptions to a peer.
  void introduce(Peer peer) {
    for (JoinedTopic topic : table.all()) {
      if (topic.isSubscribed()) {
        announce(peer, topic, true);
      }
    }
  }

  /// Repeats subscriptions and GRAFTs for a peer that may have restarted.
  void repeat(Peer peer) {
    introduce(peer);
    for (JoinedTopic topic : table.all()) {
      if (topic.mesh().peers().contains(peer)) {
        peer.outbox.graft(topic);
      }
    }
  }

  void onSubscription(Peer peer, Subscription subscription) {
    JoinedTopic topic = subscription.topic();
    if (topic == null) {
      counters.unknownTopics++;
      if (subscription.subscribe()) {
        rememberOther(peer, subscription.hash());
      } else {
        peer.otherTopics.remove(subscription.hash());
      }
    } else if (subscription.subscribe()) {
      topic.add(peer);
      topic.mesh().subscribed(peer);
    } else {
      topic.remove(peer);
    }
  }

  /// Stores a subscription to an unknown topic, in case it is joined later: peers send it only
  /// once.
  private static void rememberOther(Peer peer, long hash) {
    if (peer.otherTopics.size() < Peer.MAX_OTHER_TOPICS) {
      peer.otherTopics.add(hash);
    }
  }

  /// Reclassifies a peer in its topics after its protocol version has changed.
  void moved(Peer peer) {
    for (JoinedTopic topic : table.all()) {
      if (topic.subscribers().contains(peer)) {
        topic.add(peer);
        topic.mesh().subscribed(peer);
      }
      if (peer.isBesideMeshes()) {
        topic.mesh().remove(peer);
      }
    }
  }

  void forget(Peer peer) {
    table.all().forEach(topic -> topic.remove(peer));
  }

  void heartbeat(long now) {
    left.values()
        .removeIf(backoffs -> {
          backoffs.expire(now);
          return backoffs.size() == 0;
        });
  }
}
