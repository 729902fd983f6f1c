package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.pubsub.PubSub;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.libp2p.sim.SimSwarm;
import dev.parley.libp2p.sim.VirtualTime;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeshCheckTest {

  private final VirtualTime time = new VirtualTime(1);
  private final RouterNode node = RouterNode.on(time);
  private final JoinedTopic topic = node.join("news");
  private final TestPeer peer = TestPeer.of(node, "news");
  private final List<String> told = new ArrayList<>();

  /// A message a second; returns what the peer was told, except the messages.
  private List<String> talk(int seconds, boolean answers) {
    told.clear();
    for (int i = 0; i < seconds; i++) {
      RouterNode.publish(topic, "at " + time.loop().now());
      time.run(1_000);
      for (String word : peer.news()) {
        if (!word.startsWith("MESSAGE")) {
          told.add(word);
        }
        if (answers && word.startsWith("IWANT at ")) {
          peer.say(RawRpcs.message("news", "at " + word.split(" ")[2]));
        }
      }
    }
    return told;
  }

  private long silentMillis() {
    return node.router.scores().all().getFirst().silentMillis();
  }

  @Test
  void an_unresponsive_mesh_peer_is_reconnected_within_a_minute() {
    talk(45, false);

    assertThat(node.reconnected).containsExactly(peer.peer.id);
    assertThat(node.router.stats().reconnects()).isEqualTo(1);
    assertThat(silentMillis()).isGreaterThan(30_000);
  }

  /// A node reconnects a peer once in ten minutes only.
  @Test
  void no_mesh_has_a_silent_peer_for_more_than_a_minute() {
    long longest = 0;
    for (int minute = 0; minute < 20; minute++) {
      for (int i = 0; i < 12; i++) {
        talk(5, false);
        longest = Math.max(longest, silentMillis());
      }
    }

    assertThat(longest).isBetween(20_000L, 60_000L);
    assertThat(node.reconnected).hasSize(2);
  }

  @Test
  void a_peer_that_answers_stays_connected() {
    talk(600, true);

    assertThat(told).filteredOn(word -> word.startsWith("IWANT")).hasSizeBetween(55, 60);
    assertThat(node.reconnected).isEmpty();
    assertThat(silentMillis()).isZero();
  }

  @Test
  void one_answer_ends_the_silence() {
    talk(30, false);
    assertThat(silentMillis()).isPositive();

    talk(10, true);

    assertThat(silentMillis()).isZero();
    talk(30, false);
    assertThat(node.reconnected).isEmpty();
  }

  @Test
  void a_peer_that_has_left_the_mesh_is_not_asked_and_so_is_not_silent() {
    talk(30, false);
    assertThat(silentMillis()).isPositive();

    peer.say(RawRpcs.prune("news", 600));

    assertThat(talk(120, true)).noneMatch(word -> word.startsWith("IWANT"));
    assertThat(silentMillis()).isZero();
  }

  @Test
  void nothing_is_sent_in_a_quiet_network() {
    talk(1, true);
    time.run(5_000);
    peer.news();

    time.run(3_600_000);

    assertThat(peer.news()).isEmpty();
    assertThat(node.reconnected).isEmpty();
  }

  @Test
  void a_peer_that_sends_nothing_of_its_own_is_reminded_of_the_subscription() {
    assertThat(talk(15, true)).contains("SUBSCRIBE news");

    peer.say(RawRpcs.message("news", "my own"));

    assertThat(talk(10, true)).doesNotContain("SUBSCRIBE news");
  }

  /// A GRAFT that crosses the peer's PRUNE would be penalized as too early.
  @Test
  void a_probe_repeats_no_graft() {
    peer.news();

    assertThat(talk(60, true)).contains("SUBSCRIBE news").doesNotContain("GRAFT news");
  }

  @Test
  void a_peer_that_has_lost_the_subscriptions_rejoins_the_mesh() {
    RouterNode first = RouterNode.on(time);
    RouterNode forgetful = RouterNode.on(time);
    JoinedTopic ours = first.join("news");
    JoinedTopic theirs = forgetful.join("news");
    MemoryLink.connect(first, forgetful, 10);
    time.run(2_000);
    Peer forgotten = theirs.mesh().peers().iterator().next();
    theirs.remove(forgotten);
    assertThat(theirs.mesh().peers()).isEmpty();

    for (int second = 0; second < 30; second++) {
      RouterNode.publish(ours, "at " + second);
      time.run(1_000);
    }
    RouterNode.publish(theirs, "pushed");
    time.run(20);

    assertThat(theirs.mesh().peers()).containsExactly(forgotten);
    assertThat(ours.mesh().peers()).hasSize(1);
    assertThat(first.received).contains("pushed");
  }

  @Test
  void long_messages_are_not_asked_for() {
    for (int i = 0; i < 30; i++) {
      RouterNode.publish(topic, i + "x".repeat(1_000));
      time.run(1_000);
    }

    assertThat(peer.news()).noneMatch(word -> word.startsWith("IWANT"));
  }

  @Test
  void gossip_reaches_a_peer_again_that_had_stopped_reading_its_stream() {
    SimSwarm cluster = new SimSwarm(5).start(2);
    Protocol.IDS.forEach(
        id -> cluster.host(1).handle(id, StreamLimits.DEFAULT, deaf -> deaf.handler(_ -> {})));
    Topic news = GossipSub.start(cluster.host(0), GossipOptions.ANONYMOUS).join("news");
    cluster.connect(cluster.node(0), cluster.node(1));
    cluster.run(5_000);
    Protocol.IDS.forEach(cluster.host(1)::unhandle);
    PubSub pubsub = GossipSub.start(cluster.host(1), GossipOptions.ANONYMOUS);
    List<String> received = new ArrayList<>();
    pubsub.join("news").handler(message -> received.add(message.data().toString()));

    for (int second = 0; second <= 90; second += 5) {
      news.publish(Buffer.buffer("after " + second));
      cluster.run(5_000);
    }

    assertThat(received).doesNotContain("after 0").contains("after 70", "after 90");
  }
}
