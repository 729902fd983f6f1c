package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Heap;
import dev.parley.OptionsEditor;
import dev.parley.OwnJvm;
import dev.parley.libp2p.pubsub.Validation;
import dev.parley.libp2p.sim.VirtualTime;
import io.vertx.core.Promise;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// IDONTWANTs that want to be remembered.
@OwnJvm("it measures the heap")
@Tag("slow")
class IdontwantSpamAttackTest {

  private final VirtualTime time = new VirtualTime(1);
  private final RouterNode node = RouterNode.on(time);
  private final TestPeer peer;

  IdontwantSpamAttackTest() {
    node.join("news");
    peer = TestPeer.of(node, "news");
  }

  private static String[] ids(int from, int count) {
    return IntStream.range(from, from + count).mapToObj(i -> "id" + i).toArray(String[]::new);
  }

  @Test
  void the_unwanted_ids_of_a_peer_are_bounded() {
    long kept =
        Heap.keptBy(() -> {
          for (int i = 0; i < 200; i++) {
            peer.say(RawRpcs.dontWant(ids(i * 5_000, 5_000)));
          }
          return peer;
        });

    // Two generations of 4096 numbers each.
    assertThat(kept).isLessThan(1L << 20);
    assertThat(node.router.stats().refused()).isEqualTo(200 * 5_000 - UnwantedIds.MAX_IDS);
  }

  @Test
  void the_unwanted_ids_of_300_peers_are_bounded() {
    List<TestPeer> peers = IntStream.range(0, 300).mapToObj(_ -> TestPeer.of(node)).toList();
    byte[] spam = RawRpcs.dontWant(ids(0, UnwantedIds.MAX_IDS));

    long kept =
        Heap.keptBy(() -> {
          peers.forEach(one -> one.say(spam));
          return peers;
        });

    assertThat(kept).isLessThan(3L << 20);
  }

  @Test
  void unwanted_ids_expire_after_some_heartbeats() {
    peer.say(RawRpcs.dontWant("hello"));
    time.run(6_000);
    TestPeer other = TestPeer.of(node, "news");
    peer.news();
    other.say(RawRpcs.message("news", "hello"));

    assertThat(peer.news()).containsExactly("MESSAGE news hello");
  }

  @Test
  void an_unwanted_message_is_not_forwarded() {
    TestPeer other = TestPeer.of(node, "news");
    peer.news();
    peer.say(RawRpcs.dontWant("hello"));
    other.say(RawRpcs.message("news", "hello"));

    assertThat(peer.news()).isEmpty();
  }

  @Test
  void a_queued_message_is_cancelled_when_it_becomes_unwanted() {
    TestPeer other = TestPeer.of(node, "news");
    peer.news();
    peer.full = true;
    other.say(RawRpcs.message("news", "hello"));
    peer.news();
    peer.say(RawRpcs.dontWant("hello"));
    peer.drain();

    assertThat(peer.news()).isEmpty();
    assertThat(node.router.stats().queuedBytes()).isZero();
  }

  @Test
  void large_messages_are_announced_as_unwanted_to_the_mesh_but_not_to_their_sender() {
    TestPeer other = TestPeer.of(node, "news");
    peer.news();
    other.news();
    String large = "x".repeat(250);
    RouterNode strict =
        new RouterNode(
            time,
            OptionsEditor.with(
                RouterNode.OPTIONS,
                "limits",
                OptionsEditor.with(GossipLimits.DEFAULT, "idontwantThreshold", 200)));
    strict.join("news").validator(_ -> Promise.<Validation>promise().future());
    TestPeer one = TestPeer.of(strict, "news");
    TestPeer two = TestPeer.of(strict, "news");
    TestPeer old = new TestPeer(strict, Protocol.MESHSUB_1_1, false, "10.0.0.3");
    old.say(RawRpcs.subscribe("news"));
    one.news();
    two.heard.clear();
    old.heard.clear();
    one.say(RawRpcs.message("news", large), RawRpcs.message("news", "small"));

    assertThat(two.news()).containsExactly("IDONTWANT " + large);
    assertThat(one.heard).isEmpty();
    assertThat(old.heard).isEmpty();
  }
}
