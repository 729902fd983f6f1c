package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.libp2p.sim.VirtualTime;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A peer that is in the mesh and does not read.
class SlowReaderAttackTest {

  private final VirtualTime time = new VirtualTime(1);
  private final RouterNode node =
      new RouterNode(
          time,
          OptionsEditor.with(
              GossipOptions.ANONYMOUS,
              "limits",
              OptionsEditor.with(
                  GossipLimits.DEFAULT, "outboxBytes", 1 << 20, "outboxMessages", 2_000)));
  private final JoinedTopic topic = node.join("news");
  private final TestPeer slow = TestPeer.of(node, "news");
  private final TestPeer sender = TestPeer.of(node, "news");

  private void flood(int count, int length) {
    IntStream.range(0, count)
        .forEach(i -> sender.say(RawRpcs.message("news", i + " " + "x".repeat(length))));
    time.run(0);
  }

  @Test
  void the_queue_of_a_slow_peer_is_bounded_in_bytes() {
    slow.news();
    slow.full = true;
    flood(3_000, 2_000);

    assertThat(node.router.stats().queuedBytes()).isBetween(1_000_000L, 1L << 20);
    assertThat(node.router.stats().droppedOutbound()).isGreaterThan(2_000);
  }

  @Test
  void the_queue_of_a_slow_peer_is_bounded_in_messages() {
    slow.news();
    slow.full = true;
    flood(3_000, 10);

    assertThat(slow.peer.outbox.queuedMessages()).isEqualTo(2_000);
    assertThat(node.router.stats().droppedOutbound()).isEqualTo(1_000);
  }

  @Test
  void a_peer_whose_messages_are_dropped_loses_mesh_and_gossip_but_stays_connected() {
    slow.news();
    slow.full = true;
    flood(3_000, 10);
    assertThat(slow.score()).isBetween(-50.0, -10.0);
    time.run(2_000);

    assertThat(topic.meshPeers()).doesNotContain(slow.peer.id);
    assertThat(node.banned).isEmpty();
  }

  @Test
  void messages_that_waited_too_long_are_not_sent() {
    slow.news();
    slow.full = true;
    flood(10, 10);
    time.run(6_000);
    slow.drain();

    assertThat(slow.news()).noneMatch(word -> word.startsWith("MESSAGE"));
    assertThat(node.router.stats().droppedOutbound()).isEqualTo(10);
    assertThat(node.router.stats().queuedBytes()).isZero();
  }

  @Test
  void messages_that_waited_too_long_are_dropped_even_while_nothing_can_be_sent() {
    slow.news();
    slow.full = true;
    flood(1_000, 500);
    RouterNode.publish(topic, "own");
    time.run(7_000);
    assertThat(slow.peer.outbox.queuedMessages()).isEqualTo(1);
    time.run(30_000);
    assertThat(node.router.stats().queuedBytes()).isZero();
  }

  @Test
  void control_goes_first_then_own_messages_then_forwarded_ones() {
    slow.news();
    slow.full = true;
    sender.say(RawRpcs.message("news", "of others"));
    RouterNode.publish(topic, "own");
    topic.leave();
    time.run(0);
    slow.drain();

    assertThat(slow.news())
        .containsExactly(
            "UNSUBSCRIBE news", "PRUNE news 10", "MESSAGE news own", "MESSAGE news of others");
  }

  @Test
  void others_are_not_held_up() {
    TestPeer quick = TestPeer.of(node, "news");
    quick.news();
    slow.full = true;
    sender.say(RawRpcs.message("news", "hello"));

    assertThat(quick.news()).containsExactly("MESSAGE news hello");
  }

  @Test
  void announcements_that_were_not_sent_do_not_pile_up() {
    slow.news();
    slow.say(RawRpcs.prune("news", 3_000));
    slow.full = true;
    for (int second = 0; second < 30; second++) {
      flood(1, second);
      time.run(1_000);
    }
    slow.drain();

    assertThat(slow.news()).filteredOn(word -> word.startsWith("IHAVE")).hasSizeLessThan(2);
  }
}
