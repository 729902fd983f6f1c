package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.libp2p.sim.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Many peers that never read make the host queue something else for each of them.
@Tag("slow")
class FullOutboxesAttackTest {

  private static final int BUDGET = 2 << 20;
  private static final int LENGTH = 50_000;

  private final VirtualTime time = new VirtualTime(1);

  /// A message's id is its first word.
  private final RouterNode node =
      new RouterNode(
          time,
          OptionsEditor.with(
              RouterNode.OPTIONS.withMessageId(
                  message -> RawRpcs.bytes(RouterNode.text(message).split(" ")[0])),
              "limits",
              OptionsEditor.with(GossipLimits.DEFAULT, "budgetBytes", BUDGET)));

  private final JoinedTopic topic = node.join("news");
  private final TestPeer sender = TestPeer.of(node);
  private final List<TestPeer> attackers = new ArrayList<>();

  FullOutboxesAttackTest() {
    node.join("other");
  }

  @Test
  void requested_messages_stay_within_the_budget() {
    requestDifferentMessages();

    assertThat(node.router.stats().queuedBytes()).isBetween(BUDGET / 2L, (long) BUDGET);
  }

  @Test
  void requests_for_announced_ids_stay_within_the_budget() {
    String[] ids =
        IntStream.range(0, 2_000).mapToObj(i -> i + "x".repeat(250)).toArray(String[]::new);
    IntStream.range(0, 20).forEach(_ -> attacker().say(RawRpcs.have("news", ids)));

    attackers.forEach(TestPeer::drain);

    int queued = attackers.stream().flatMap(one -> one.lengths.stream()).reduce(0, Integer::sum);
    assertThat(queued).isBetween(BUDGET / 2, BUDGET);
  }

  @Test
  void a_slow_mesh_peer_loses_nothing_although_its_queue_is_the_longest() {
    TestPeer slow = TestPeer.of(node, "news");
    slow.news();
    slow.full = true;
    IntStream.range(0, 10).forEach(i -> sender.say(RawRpcs.message("news", data("honest" + i))));

    requestDifferentMessages();
    slow.drain();

    assertThat(slow.news()).filteredOn(word -> word.startsWith("MESSAGE")).hasSize(10);
    assertThat(slow.score()).isNotNegative();
  }

  @Test
  void a_peer_that_reads_gets_what_it_requests() {
    requestDifferentMessages();
    TestPeer reader = TestPeer.of(node);

    reader.say(RawRpcs.want(IntStream.range(0, 60).mapToObj(i -> "id" + i).toArray(String[]::new)));

    assertThat(reader.news()).filteredOn(word -> word.startsWith("MESSAGE")).hasSize(60);
  }

  @Test
  void a_message_for_many_peers_counts_once() {
    IntStream.range(0, 100).forEach(_ -> attacker().say(RawRpcs.subscribe("news")));

    RouterNode.publish(topic, data("own"));
    time.run(0);

    assertThat(node.router.stats().queuedBytes()).isGreaterThan(100L * LENGTH);
  }

  @Test
  void peers_that_disconnect_free_their_memory() {
    requestDifferentMessages();
    attacker().say(RawRpcs.have("news", "unknown"));

    attackers.forEach(TestPeer::leave);

    assertThat(node.router.outboxes().bytes()).isZero();
  }

  private void requestDifferentMessages() {
    for (int i = 0; i < 100; i++) {
      sender.say(RawRpcs.message("other", data("id" + i)));
      attacker().say(RawRpcs.want("id" + i));
    }
  }

  private TestPeer attacker() {
    TestPeer attacker = TestPeer.of(node);
    attacker.full = true;
    attackers.add(attacker);
    return attacker;
  }

  private static String data(String id) {
    return id + " " + "x".repeat(LENGTH);
  }
}
