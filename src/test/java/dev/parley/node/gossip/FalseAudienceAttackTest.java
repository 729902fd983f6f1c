package dev.parley.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.RecordSigner;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A stranger tells a hub that it sends its records to the nodes behind the hub itself.
class FalseAudienceAttackTest {

  private static final long FEW_LINKS_MILLIS = 250;

  @TempDir Path directory;

  private PeerNetwork network;
  private List<Peer> behind;
  private Topic commands;
  private RecordSigner own;
  private final Buffer audience = Buffer.buffer();
  private int asked;

  @BeforeEach
  void start() {
    // So rarely that nothing comes by sync.
    network = new PeerNetwork(directory, 1).withSyncTick(86_400_000);
    Host hub = network.start().host();
    behind = Stream.generate(network::start).limit(4).toList();
    for (Peer peer : behind) {
      network.connect(peer.host(), hub);
      audience.appendLong(PeerAudiences.shortId(peer.host().peerId()));
    }
    Host stranger = network.stranger();
    own = new RecordSigner(1, NodeId.of(stranger.peerId().bytes()));
    commands = PeerNetwork.tattle(stranger, RecordGossip.COMMANDS).getFirst();
    Requests.serve(
        stranger,
        PeerAudiences.PROTOCOL,
        StreamLimits.DEFAULT,
        RequestOptions.DEFAULT,
        _ -> {
          asked++;
          return Future.succeededFuture(audience.copy());
        });
    network.connect(stranger, hub);
    network.run(5_000);
  }

  @AfterEach
  void close() {
    network.close();
  }

  @Test
  void records_of_the_attacker_are_late_by_at_most_a_heartbeat() {
    for (int sent = 1; sent <= 5; sent++) {
      send(own, 1_000 + FEW_LINKS_MILLIS);
      assertAllHave(sent);
    }
    assertThat(asked).isEqualTo(1);
  }

  @Test
  void records_of_another_origin_are_not_late() {
    send(own, 1_000);
    for (int sent = 2; sent <= 10; sent++) {
      send(network.peer(0).author(1), FEW_LINKS_MILLIS);
      assertAllHave(sent);
    }
  }

  @Test
  void an_audience_that_is_too_long_is_not_used() {
    audience.appendBytes(new byte[PeerAudiences.MAX_PEERS * Long.BYTES]);
    for (int sent = 1; sent <= 10; sent++) {
      send(own, FEW_LINKS_MILLIS);
      assertAllHave(sent);
    }
  }

  private void send(RecordSigner author, long waitMillis) {
    commands.publish(
        Buffer.buffer(
            GossipCodec.encode(
                RecordSigner.stamped(author.message(own.address(), "hello", network.nowMs())))));
    network.run(waitMillis);
  }

  private void assertAllHave(int records) {
    behind.forEach(peer -> assertThat(peer.export(Domain.MESSAGES)).hasSize(records));
  }
}
