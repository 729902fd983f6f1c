package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.pubsub.PubSub;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.libp2p.pubsub.TopicOptions;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.libp2p.sim.SimSwarm;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Peers that use their streams as rust-libp2p and go-libp2p do, and not as this host does.
class ForeignPeerTest {

  private static final String PROTOCOL = "/meshsub/1.1.0";

  /// The default limit of rust-libp2p.
  private static final int RUST_LIMIT = 65_536;

  private final SimSwarm cluster = new SimSwarm(1).start(2);
  private final Host foreign = cluster.host(1);
  private final List<String> heard = new ArrayList<>();
  private final List<String> received = new ArrayList<>();
  private int streams;

  private Topic join() {
    PubSub pubsub = GossipSub.start(cluster.host(0), GossipOptions.ANONYMOUS);
    Topic topic = pubsub.join("news", TopicOptions.DEFAULT.withMaxMessageSize(200_000));
    topic.handler(message -> received.add(message.data().toString()));
    return topic;
  }

  /// Takes gossip until a message is too long; then it ends its side and reads no further.
  private void listen(int maxLength) {
    foreign.handle(
        PROTOCOL,
        StreamLimits.DEFAULT,
        stream -> {
          streams++;
          boolean[] deaf = new boolean[1];
          new FramedStream(stream, Prefix.VARINT, 1 << 20)
              .handler(rpc -> {
                if (!deaf[0] && rpc.length() <= maxLength) {
                  heard.addAll(SentRpcs.words(rpc.getBytes()));
                } else if (!deaf[0]) {
                  deaf[0] = true;
                  stream.end();
                }
              });
        });
  }

  private FramedStream speak(Connection connection) {
    Stream stream = cluster.await(connection.open(List.of(PROTOCOL)));
    FramedStream framed = new FramedStream(stream, Prefix.VARINT, 1 << 20);
    framed.write(Buffer.buffer(RawRpcs.subscribe("news")));
    return framed;
  }

  private static Buffer message(String data) {
    return Buffer.buffer(RawRpcs.message("news", data));
  }

  @Test
  void messages_on_both_of_two_connections_arrive() {
    listen(RUST_LIMIT);
    join();
    cluster.connect(cluster.node(0), cluster.node(1));
    cluster.connect(cluster.node(1), cluster.node(0));
    cluster.run(2_000);
    assertThat(foreign.connections()).hasSize(2);

    List<FramedStream> speaking = foreign.connections().stream().map(this::speak).toList();
    IntStream.range(0, 100).forEach(i -> speaking.get(i % 2).write(message("" + i)));
    cluster.run(30_000);
    speaking.get(0).write(message("later"));
    speaking.get(1).write(message("and later"));
    cluster.run(1_000);

    assertThat(received).hasSize(102).doesNotHaveDuplicates();
  }

  @Test
  void a_peer_that_opens_its_stream_again_is_told_subscriptions_and_grafts_again() {
    listen(RUST_LIMIT);
    join();
    Connection connection = cluster.await(cluster.connect(cluster.node(1), cluster.node(0)));
    FramedStream first = speak(connection);
    cluster.run(3_000);
    assertThat(heard).contains("SUBSCRIBE news", "GRAFT news");
    heard.clear();
    first.stream().end();
    speak(connection);
    cluster.run(1_000);

    assertThat(heard).containsExactly("SUBSCRIBE news", "GRAFT news");
  }

  @Test
  void a_peer_with_a_lower_size_limit_still_gets_the_short_messages() {
    listen(RUST_LIMIT);
    Topic topic = join();
    FramedStream speaking = speak(cluster.await(cluster.connect(cluster.node(1), cluster.node(0))));
    cluster.run(3_000);
    for (int i = 0; i < 12; i++) {
      topic.publish(Buffer.buffer("x".repeat(RUST_LIMIT + i)));
      cluster.run(5_000);
      topic.publish(Buffer.buffer("short " + i));
      cluster.run(5_000);
      // The answer to the IWANT by which a mesh peer is checked.
      speaking.write(message("short " + i));
    }

    assertThat(heard.stream().filter(word -> word.startsWith("MESSAGE")))
        .containsExactlyElementsOf(
            IntStream.range(0, 12).mapToObj(i -> "MESSAGE news short " + i).toList());
    assertThat(streams).isEqualTo(2);
  }

  @Test
  void long_messages_are_not_announced_to_a_peer_that_cannot_take_them() {
    listen(RUST_LIMIT);
    Topic topic = join();
    FramedStream speaking = speak(cluster.await(cluster.connect(cluster.node(1), cluster.node(0))));
    cluster.run(3_000);
    topic.publish(Buffer.buffer("x".repeat(RUST_LIMIT)));
    cluster.run(5_000);
    speaking.write(Buffer.buffer(RawRpcs.prune("news", 3_000)));
    cluster.run(100);
    heard.clear();
    topic.publish(Buffer.buffer("y".repeat(RUST_LIMIT)));
    cluster.run(3_000);

    assertThat(heard).noneMatch(word -> word.startsWith("IHAVE"));
  }

  @Test
  void a_relay_that_sent_too_long_a_message_is_not_asked_for_it_again() {
    listen(RUST_LIMIT);
    join();
    FramedStream speaking = speak(cluster.await(cluster.connect(cluster.node(1), cluster.node(0))));
    cluster.run(3_000);
    speaking.write(message("x".repeat(1_100_000)));
    cluster.run(1_000);
    heard.clear();
    speaking.write(Buffer.buffer(RawRpcs.have("news", "the long one")));
    cluster.run(1_000);
    assertThat(heard).isEmpty();

    cluster.run(10_000);
    speaking.write(Buffer.buffer(RawRpcs.have("news", "another one")));
    cluster.run(1_000);
    assertThat(heard).containsExactly("IWANT another one");
  }

  @Test
  void a_peer_that_gave_up_on_a_connection_gets_a_new_one() {
    listen(RUST_LIMIT);
    Topic topic = join();
    Connection connection = cluster.await(cluster.connect(cluster.node(0), cluster.node(1)));
    cluster.run(1_000);
    speak(foreign.connection(cluster.node(0).peerId()));
    cluster.run(3_000);
    foreign.unhandle(PROTOCOL);
    connection.streams().stream()
        .filter(stream -> stream.protocol().equals(PROTOCOL))
        .forEach(Stream::reset);
    cluster.run(5_000);
    assertThat(connection.isClosed()).isTrue();
    assertThat(foreign.connections()).hasSize(1);

    listen(RUST_LIMIT);
    speak(foreign.connection(cluster.node(0).peerId()));
    cluster.run(3_000);
    topic.publish(Buffer.buffer("hello again"));
    cluster.run(1_000);
    assertThat(heard).contains("MESSAGE news hello again");
  }
}
