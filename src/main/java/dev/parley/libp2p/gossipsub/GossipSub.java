package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.pubsub.PeerScore;
import dev.parley.libp2p.pubsub.PubSub;
import dev.parley.libp2p.pubsub.PubSubStats;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.libp2p.pubsub.TopicOptions;
import io.vertx.core.Future;
import java.util.List;

/// The GossipSub implementation of [PubSub] for a libp2p host.
public final class GossipSub implements PubSub {

  private final HostStreams streams;
  private final GossipRouter router;

  private GossipSub(HostStreams streams) {
    this.streams = streams;
    this.router = streams.router();
  }

  /// Registers the protocol handlers, and starts tracking pubsub peers. Call it on the host's event
  /// loop.
  public static PubSub start(Host host, GossipOptions options) {
    HostStreams streams = new HostStreams(host, options);
    streams.start();
    return new GossipSub(streams);
  }

  @Override
  public Topic join(String topic, TopicOptions options) {
    return router.join(topic, options);
  }

  @Override
  public List<Topic> topics() {
    return List.copyOf(router.topics().all());
  }

  @Override
  public List<PeerScore> scores() {
    return router.scores().all();
  }

  @Override
  public PubSubStats stats() {
    return router.stats();
  }

  @Override
  public Future<Void> close() {
    streams.close();
    return Future.succeededFuture();
  }
}
