package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.libp2p.pubsub.TopicOptions;
import dev.parley.libp2p.pubsub.Validation;
import dev.parley.libp2p.sim.VirtualTime;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Many peers send messages faster than they are validated.
@Tag("slow")
class ValidationFloodAttackTest {

  private static final int BUDGET = 4 << 20;

  private final VirtualTime time = new VirtualTime(1);
  private final RouterNode node =
      new RouterNode(
          time,
          OptionsEditor.with(
              RouterNode.OPTIONS.withMessageId(MessageIds::sha256OfData),
              "limits",
              OptionsEditor.with(GossipLimits.DEFAULT, "budgetBytes", BUDGET)));
  private final JoinedTopic topic =
      node.join("news", TopicOptions.DEFAULT.withMaxMessageSize(1_000_000));
  private final TestPeer honest = TestPeer.of(node, "news");
  private final List<Promise<Validation>> pending = new ArrayList<>();
  private long pendingBytes;
  private int sent;

  ValidationFloodAttackTest() {
    topic.validator(message -> {
      Promise<Validation> validation = Promise.promise();
      pending.add(validation);
      pendingBytes += message.dataLength();
      return validation.future();
    });
  }

  @Test
  void pending_messages_stay_within_the_budget() {
    flood();

    assertThat(pendingBytes).isBetween(1L << 20, (long) BUDGET);
  }

  @Test
  void a_mesh_peer_is_slowed_down_but_loses_nothing() {
    flood();
    long throttled = node.router.stats().throttled();

    for (int i = 0; i < 3; i++) {
      assertThat(honest.paused).isFalse();
      send(honest, 60_000);
    }

    assertThat(node.router.stats().throttled()).isEqualTo(throttled);
    assertThat(honest.paused).isTrue();
    pending.getLast().complete(Validation.ACCEPT);
    assertThat(honest.paused).isFalse();
  }

  @Test
  void validated_messages_free_their_memory() {
    flood();
    pending.forEach(validation -> validation.complete(Validation.IGNORE));
    pending.clear();

    send(TestPeer.of(node), 1_000_000);

    assertThat(pending).hasSize(1);
  }

  @Test
  void only_one_decoded_rpc_waits_for_the_next_turn() {
    byte[][] copies = new byte[2 * RpcHandler.MESSAGES_PER_TICK][];
    Arrays.fill(copies, RawRpcs.message("news", "again"));
    List<TestPeer> peers = IntStream.range(0, 10).mapToObj(_ -> TestPeer.of(node)).toList();

    peers.forEach(peer -> peer.say(copies));

    assertThat(peers).filteredOn(peer -> peer.paused).hasSize(1);
    time.run(0);
    assertThat(node.router.stats().duplicates()).isEqualTo(10L * copies.length - 1);
  }

  /// Shorter and shorter messages, so that no gap is left.
  private void flood() {
    for (int length = 1_000_000; length > 100; length /= 2) {
      for (int i = 0; i < 5; i++) {
        send(TestPeer.of(node), length);
      }
    }
  }

  private void send(TestPeer peer, int length) {
    peer.say(RawRpcs.message("news", ++sent + "x".repeat(length - 10)));
  }
}
