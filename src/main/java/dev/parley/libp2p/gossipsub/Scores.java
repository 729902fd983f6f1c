package dev.parley.libp2p.gossipsub;

import dev.parley.base.BoundedMap;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.pubsub.PeerScore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Computes the scores of peers: P1 to P7 of GossipSub 1.1, and a penalty for slow reading.
final class Scores {

  /// The maximum number of retained scores of disconnected peers; the oldest is evicted.
  static final int MAX_RETAINED = 4_096;

  private static final Logger LOG = LoggerFactory.getLogger(Scores.class);
  private static final long DECAY_MILLIS = 1_000;

  /// The cap on the slow-reader counter, so that a slow peer is pruned from the mesh but not
  /// banned.
  private static final double MAX_SLOWNESS = 200;

  /// Below this score, no gossip is exchanged with a peer.
  static final double GOSSIP_THRESHOLD = -10;

  /// Below this score, the host's own messages are not sent to a peer.
  static final double PUBLISH_THRESHOLD = -50;

  /// Below this score, all RPCs of a peer are ignored.
  static final double GRAYLIST_THRESHOLD = -80;

  /// Below this score, a peer is disconnected and banned. P6 doesn't count here, since it proves
  /// nothing about a single peer.
  static final double BAN_THRESHOLD = -200;

  /// The highest score from all topics together.
  private static final double TOPIC_CAP = 100;

  /// P7: the weight of broken promises and rules beyond the threshold, squared.
  private static final double BEHAVIOUR_WEIGHT = -10;

  private static final double BEHAVIOUR_THRESHOLD = 3;
  private static final double BEHAVIOUR_DECAY = 0.97;

  /// The weight of messages that were dropped because the peer read too slowly.
  private static final double SLOWNESS_WEIGHT = -0.2;

  private static final double SLOWNESS_DECAY = 0.9;

  /// How long the score of a disconnected peer is kept.
  private static final long RETAIN_MILLIS = 3_600_000;

  private final ScoreOptions options;
  private final TopicTable topics;
  private final Loop loop;
  private final Colocation colocation;
  private final Map<PeerId, PeerStats> connected = new LinkedHashMap<>();
  private final Map<PeerId, PeerStats> retained = new BoundedMap<>(MAX_RETAINED);
  private long lastDecay;

  /// A version that invalidates cached scores, incremented when time may have changed them.
  private long state;

  Scores(ScoreOptions options, TopicTable topics, Loop loop) {
    this.options = options;
    this.topics = topics;
    this.loop = loop;
    this.colocation = new Colocation(options);
    this.lastDecay = loop.now();
  }

  /// Returns the score counters of a newly connected peer, restoring any retained ones.
  PeerStats connected(PeerId peer, @Nullable String host) {
    PeerStats stats = retained.remove(peer);
    if (stats == null) {
      stats = new PeerStats(peer);
    }
    stats.connected = true;
    stats.silentSince = PeerStats.NOT_SILENT;
    stats.address = colocation.enter(host);
    connected.put(peer, stats);
    state++;
    return stats;
  }

  /// Retains a disconnected peer's penalties, and clears its positive counters.
  void disconnected(PeerStats stats) {
    connected.remove(stats.peer);
    stats.connected = false;
    stats.disconnectedAt = loop.now();
    for (JoinedTopic topic : topics.all()) {
      if (topic.index() < stats.topics.length && stats.topics[topic.index()] != null) {
        TopicCounters counters = stats.in(topic);
        counters.pruned(topic.options().scoring(), loop.now());
        counters.clearPositive();
      }
    }
    state++;
    boolean bad = scoreWithoutColocation(stats) < 0 || stats.behaviour > 0;
    colocation.leave(stats.address);
    stats.address = null;
    if (bad) {
      retain(stats);
    }
  }

  private void retain(PeerStats stats) {
    retained.put(stats.peer, stats);
  }

  void grafted(PeerStats stats, JoinedTopic topic) {
    stats.in(topic).grafted(loop.now());
    touch(stats);
  }

  void pruned(PeerStats stats, JoinedTopic topic) {
    stats.in(topic).pruned(topic.options().scoring(), loop.now());
    touch(stats);
  }

  void firstDelivery(PeerStats stats, JoinedTopic topic) {
    stats.in(topic).firstDelivery(topic.options().scoring());
    touch(stats);
  }

  void meshDelivery(PeerStats stats, JoinedTopic topic) {
    stats.in(topic).meshDelivery(topic.options().scoring());
    touch(stats);
  }

  void invalid(PeerStats stats, JoinedTopic topic) {
    stats.in(topic).invalid(topic.options().scoring());
    touch(stats);
  }

  /// Adds to a peer's behaviour penalty (P7).
  void penalize(PeerStats stats, double points) {
    stats.behaviour += points;
    touch(stats);
  }

  void slow(PeerStats stats) {
    stats.slowness = Math.min(MAX_SLOWNESS, stats.slowness + 1);
    touch(stats);
  }

  private static void touch(PeerStats stats) {
    stats.scoredIn = -1;
  }

  /// Removes the counters of a topic that was left, since its index is reused.
  void left(JoinedTopic topic) {
    connected.values().forEach(stats -> forget(stats, topic));
    retained.values().forEach(stats -> forget(stats, topic));
  }

  private static void forget(PeerStats stats, JoinedTopic topic) {
    if (topic.index() < stats.topics.length) {
      stats.topics[topic.index()] = null;
      touch(stats);
    }
  }

  double score(PeerStats stats) {
    compute(stats);
    return stats.score;
  }

  /// Returns a peer's score without the IP colocation penalty (P6), which depends on other peers.
  double scoreWithoutColocation(PeerStats stats) {
    compute(stats);
    return stats.scoreWithoutColocation;
  }

  private void compute(PeerStats stats) {
    if (stats.scoredIn == state) {
      return;
    }
    stats.scoreWithoutColocation =
        topicScore(stats) + application(stats) + behaviour(stats) + slowness(stats);
    stats.score = stats.scoreWithoutColocation + colocation.score(stats.address);
    stats.scoredIn = state;
  }

  private double topicScore(PeerStats stats) {
    double sum = 0;
    for (JoinedTopic topic : topics.all()) {
      if (topic.index() < stats.topics.length && stats.topics[topic.index()] != null) {
        sum += stats.in(topic).score(topic.options().scoring(), loop.now());
      }
    }
    return Math.min(sum, TOPIC_CAP);
  }

  private double application(PeerStats stats) {
    try {
      return options.application().applyAsDouble(stats.peer);
    } catch (RuntimeException e) {
      LOG.warn("the application's score failed", e);
      return 0;
    }
  }

  private double behaviour(PeerStats stats) {
    double surplus = Math.max(0, stats.behaviour - BEHAVIOUR_THRESHOLD);
    return BEHAVIOUR_WEIGHT * surplus * surplus;
  }

  private double slowness(PeerStats stats) {
    return SLOWNESS_WEIGHT * stats.slowness;
  }

  private long silence(PeerStats stats) {
    return stats.silentSince == PeerStats.NOT_SILENT ? 0 : loop.now() - stats.silentSince;
  }

  /// Decays the score counters once a second.
  void heartbeat() {
    long now = loop.now();
    state++;
    for (; now - lastDecay >= DECAY_MILLIS; lastDecay += DECAY_MILLIS) {
      connected.values().forEach(this::decay);
    }
    retained.values().removeIf(stats -> now - stats.disconnectedAt > RETAIN_MILLIS);
  }

  private void decay(PeerStats stats) {
    stats.behaviour = TopicCounters.decay(stats.behaviour, BEHAVIOUR_DECAY);
    stats.slowness = TopicCounters.decay(stats.slowness, SLOWNESS_DECAY);
    for (JoinedTopic topic : topics.all()) {
      if (topic.index() < stats.topics.length && stats.topics[topic.index()] != null) {
        stats.in(topic).decay(topic.options().scoring());
      }
    }
  }

  /// All scores, the worst first.
  List<PeerScore> all() {
    List<PeerScore> scores = new ArrayList<>();
    connected.values().forEach(stats -> scores.add(describe(stats)));
    retained.values().forEach(stats -> scores.add(describe(stats)));
    scores.sort(Comparator.comparingDouble(PeerScore::score));
    return scores;
  }

  private PeerScore describe(PeerStats stats) {
    return new PeerScore(
        stats.peer,
        score(stats),
        topicScore(stats),
        application(stats),
        colocation.score(stats.address),
        behaviour(stats),
        slowness(stats),
        silence(stats),
        stats.connected);
  }
}
