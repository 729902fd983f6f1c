package dev.parley.libp2p.pubsub;

import io.vertx.core.Future;
import java.util.List;

/// Topic-based publish/subscribe. Confined to the host's event loop.
public interface PubSub {

  /// Joins a topic.
  ///
  /// @throws IllegalStateException if it is joined already, or pubsub is closed
  Topic join(String topic, TopicOptions options);

  default Topic join(String topic) {
    return join(topic, TopicOptions.DEFAULT);
  }

  /// The topics that are joined, in the order of joining.
  List<Topic> topics();

  /// The scores of all peers, the worst first.
  List<PeerScore> scores();

  PubSubStats stats();

  /// Leaves all topics and closes the streams.
  Future<Void> close();
}
