package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Heap;
import dev.parley.OwnJvm;
import dev.parley.libp2p.sim.VirtualTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// IHAVEs of messages that do not exist, and IWANTs without end.
@OwnJvm("it measures the heap")
@Tag("slow")
class GossipSpamAttackTest {

  private final VirtualTime time = new VirtualTime(1);
  private final RouterNode node = RouterNode.on(time);
  private final JoinedTopic topic = node.join("news");
  private final TestPeer peer = TestPeer.of(node, "news");

  private static String[] ids(int from, int count) {
    return IntStream.range(from, from + count).mapToObj(i -> "id" + i).toArray(String[]::new);
  }

  private long asked() {
    return peer.news().stream()
        .filter(word -> word.startsWith("IWANT"))
        .mapToLong(word -> word.split(" ").length - 1)
        .sum();
  }

  @Test
  void no_more_is_asked_of_a_peer_in_a_heartbeat_than_the_specification_allows() {
    time.run(100);
    for (int i = 0; i < 20; i++) {
      peer.say(RawRpcs.have("news", ids(i * 1_000, 1_000)));
    }

    assertThat(asked()).isEqualTo(RpcReader.MAX_IDS);
  }

  @Test
  void only_ten_announcements_are_read_in_a_heartbeat() {
    time.run(100);
    for (int i = 0; i < 20; i++) {
      peer.say(RawRpcs.have("news", "id" + i));
    }

    assertThat(asked()).isEqualTo(LazyPush.MAX_ANNOUNCEMENTS);
    assertThat(node.router.stats().refused()).isEqualTo(10);
    time.run(1_000);
    peer.say(RawRpcs.have("news", "id again"));
    assertThat(asked()).isEqualTo(2);
  }

  @Test
  void ids_beyond_the_limit_in_one_rpc_are_not_kept() {
    byte[] flood = RawRpcs.have("news", ids(0, 100_000));
    peer.say(RawRpcs.have("news", "warm up"));

    assertThat(Heap.allocatedBy(() -> peer.say(flood))).isLessThan(4L << 20);
    assertThat(node.router.stats().refused()).isEqualTo(95_000);
  }

  @Test
  void a_peer_that_does_not_deliver_what_it_announced_loses_score_until_it_is_banned() {
    for (int second = 0; second < 20; second++) {
      for (int i = 0; i < 10; i++) {
        peer.say(RawRpcs.have("news", second + " and " + i));
      }
      time.run(1_000);
    }

    assertThat(node.router.stats().brokenPromises()).isPositive();
    assertThat(node.banned).containsExactly(peer.peer.id);
  }

  @Test
  void a_promise_is_fulfilled_by_a_delivery_from_any_peer() {
    TestPeer other = TestPeer.of(node, "news");
    peer.say(RawRpcs.have("news", "hello"));
    other.say(RawRpcs.message("news", "hello"));
    time.run(10_000);

    assertThat(node.router.stats().brokenPromises()).isZero();
  }

  @Test
  void watched_promises_are_bounded() {
    Promises promises = new Promises(3_000);
    for (int i = 0; i < 2 * Promises.MAX_PROMISES; i++) {
      byte[] id = RawRpcs.bytes("id" + i);
      promises.add(peer.peer, new MessageId(id, i), 0);
    }

    assertThat(promises.size()).isEqualTo(Promises.MAX_PROMISES);
    promises.expire(3_000, _ -> {});
    assertThat(promises.size()).isZero();
  }

  @Test
  void a_message_is_sent_at_most_three_times_to_a_peer_that_asks_for_it() {
    TestPeer other = TestPeer.of(node, "news");
    other.say(RawRpcs.message("news", "wanted"));
    peer.news();
    for (int i = 0; i < 100; i++) {
      peer.say(RawRpcs.want("wanted"));
    }

    assertThat(peer.news())
        .containsExactly("MESSAGE news wanted", "MESSAGE news wanted", "MESSAGE news wanted");
  }

  @Test
  void requests_for_unknown_messages_keep_no_memory() {
    long kept =
        Heap.keptBy(() -> {
          for (int i = 0; i < 50; i++) {
            peer.say(RawRpcs.want(ids(i * 5_000, 5_000)));
          }
          return peer;
        });

    assertThat(kept).isLessThan(1L << 20);
    assertThat(peer.news()).filteredOn(word -> word.startsWith("MESSAGE")).isEmpty();
  }

  @Test
  void counting_the_requests_of_many_peers_takes_bounded_memory() {
    String[] ids = ids(0, 3_000);
    Arrays.stream(ids).forEach(id -> peer.say(RawRpcs.message("news", id)));
    List<TestPeer> askers = IntStream.range(0, 100).mapToObj(_ -> TestPeer.of(node)).toList();

    long kept =
        Heap.keptBy(() -> {
          for (TestPeer asker : askers) {
            asker.full = true;
            asker.say(RawRpcs.want(ids));
            asker.drain();
            asker.news();
          }
          return askers;
        });

    assertThat(kept).isLessThan(5L << 20);
  }

  @Test
  void a_peer_with_a_low_score_gets_no_gossip_and_its_gossip_is_ignored() {
    node.router.scores().penalize(peer.peer.stats, 5);
    TestPeer.of(node, "news").say(RawRpcs.message("news", "wanted"));
    peer.news();
    peer.say(RawRpcs.want("wanted"), RawRpcs.have("news", "other"));
    time.run(1_200);

    assertThat(peer.score()).isLessThan(-10);
    assertThat(topic.peers()).contains(peer.peer.id);
    assertThat(peer.heard).noneMatch(word -> word.startsWith("IHAVE") || word.startsWith("IWANT"));
    assertThat(peer.heard).noneMatch(word -> word.startsWith("MESSAGE"));
  }
}
