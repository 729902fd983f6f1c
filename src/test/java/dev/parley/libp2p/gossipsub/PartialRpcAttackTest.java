package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.pubsub.PubSub;
import dev.parley.libp2p.pubsub.TopicOptions;
import dev.parley.libp2p.sim.SimSwarm;
import dev.parley.libp2p.wire.ProtoWriter;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Many peers send all but the last byte of a long RPC.
class PartialRpcAttackTest {

  private static final int BUDGET = 2 << 20;
  private static final int LENGTH = 500_000;
  private static final int FITTING = BUDGET / LENGTH;

  private final SimSwarm cluster = new SimSwarm(1).start(1);
  private final PubSub pubsub =
      GossipSub.start(
          cluster.host(0),
          OptionsEditor.with(
              GossipOptions.ANONYMOUS,
              "limits",
              OptionsEditor.with(GossipLimits.DEFAULT, "budgetBytes", BUDGET)));
  private final List<Integer> received = new ArrayList<>();

  PartialRpcAttackTest() {
    pubsub
        .join("news", TopicOptions.DEFAULT.withMaxMessageSize(LENGTH))
        .handler(message -> received.add(message.dataLength()));
  }

  @Test
  void only_what_fits_into_the_budget_is_kept() {
    List<Stream> streams = attack(10);

    streams.forEach(this::finish);

    assertThat(received).hasSize(FITTING);
  }

  @Test
  void an_honest_message_arrives_while_the_budget_is_full() {
    attack(FITTING + 1);

    finish(begin(connect(), 400_000));

    assertThat(received).containsExactly(400_000);
  }

  @Test
  void a_peer_whose_rpc_was_dropped_keeps_its_stream_and_its_score() {
    Stream honest = connect();
    for (int i = 0; i < 8; i++) {
      honest.write(frame(RawRpcs.have("news", "promise " + i)));
    }
    begin(honest, 60_000);
    attack(FITTING + 1);

    finish(honest);
    finish(begin(honest, 100));
    cluster.run(5_000);

    assertThat(received).containsExactly(100);
    assertThat(pubsub.scores()).allMatch(peer -> peer.score() >= 0);
  }

  @Test
  void a_closed_stream_frees_its_memory() {
    Stream slow = begin(connect(), 60_000);
    for (int i = 0; i < 2 * FITTING; i++) {
      attack(1).forEach(Stream::reset);
    }

    finish(slow);

    assertThat(received).containsExactly(60_000);
  }

  private List<Stream> attack(int peers) {
    return IntStream.range(0, peers).mapToObj(i -> begin(connect(), LENGTH - i)).toList();
  }

  private Stream connect() {
    SimSwarm.Node peer = cluster.start(1).node(cluster.size() - 1);
    Connection connection = cluster.await(cluster.connect(peer, cluster.node(0)));
    return cluster.await(connection.open(Protocol.IDS));
  }

  /// Sends a message without its last byte, which is the last letter of the topic.
  private Stream begin(Stream stream, int length) {
    Buffer frame = frame(RawRpcs.message("news", new byte[length]));
    stream.write(frame.getBuffer(0, frame.length() - 1));
    cluster.run(200);
    return stream;
  }

  private void finish(Stream stream) {
    stream.write(Buffer.buffer("s"));
    cluster.run(200);
  }

  private static Buffer frame(byte[] rpc) {
    return Buffer.buffer(new ProtoWriter().varint(rpc.length).toBytes()).appendBytes(rpc);
  }
}
