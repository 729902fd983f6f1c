package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.keys.PeerId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The counters behind a peer's score; kept for some time after it has disconnected.
final class PeerStats {

  static final long NOT_SILENT = Long.MIN_VALUE;

  private static final TopicCounters[] NONE = {};

  final PeerId peer;
  @Nullable String address;
  boolean connected;
  long disconnectedAt;
  double behaviour;
  double slowness;

  /// Since when the peer has not responded to the liveness probes of [MeshCheck].
  long silentSince = NOT_SILENT;

  /// The cached score, with the version of the scoring state for which it is valid.
  double score;

  double scoreWithoutColocation;
  long scoredIn = -1;

  /// The peer's score counters by topic index, created lazily.
  @Nullable TopicCounters[] topics = NONE;

  PeerStats(PeerId peer) {
    this.peer = peer;
  }

  TopicCounters in(JoinedTopic topic) {
    if (topic.index() >= topics.length) {
      topics = Arrays.copyOf(topics, topic.index() + 1);
    }
    TopicCounters counters = topics[topic.index()];
    if (counters == null) {
      counters = new TopicCounters();
      topics[topic.index()] = counters;
    }
    return counters;
  }
}
