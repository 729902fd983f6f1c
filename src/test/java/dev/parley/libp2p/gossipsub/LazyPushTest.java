package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.libp2p.pubsub.TopicOptions;
import dev.parley.libp2p.sim.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// IHAVE, IWANT and how messages find their way.
class LazyPushTest {

  private final VirtualTime time = new VirtualTime(1);
  private final RouterNode node = RouterNode.on(time);
  private final JoinedTopic topic = node.join("news");

  /// Peers that are subscribed and not in the mesh.
  private List<TestPeer> outside(int count) {
    List<TestPeer> peers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      TestPeer peer = TestPeer.of(node, "news");
      peer.say(RawRpcs.prune("news", 3_000));
      peer.news();
      peers.add(peer);
    }
    return peers;
  }

  private static long told(List<TestPeer> peers) {
    return peers.stream().filter(peer -> peer.heard.contains("IHAVE news hello")).count();
  }

  @Test
  void a_message_is_announced_outside_of_the_mesh_for_three_heartbeats() {
    TestPeer author = TestPeer.of(node, "news");
    TestPeer outside = outside(1).getFirst();
    author.say(RawRpcs.message("news", "hello"));
    time.run(10_000);

    assertThat(outside.heard).filteredOn("IHAVE news hello"::equals).hasSize(3);
    assertThat(author.heard).doesNotContain("IHAVE news hello");
  }

  @Test
  void gossip_goes_to_six_peers_or_a_quarter_of_many() {
    List<TestPeer> few = outside(20);
    TestPeer.of(node, "news").say(RawRpcs.message("news", "hello"));
    time.run(100);
    assertThat(told(few)).isEqualTo(6);

    RouterNode other = RouterNode.on(time);
    assertThat(other.received).isEmpty();
    List<TestPeer> many = outside(40);
    TestPeer.of(node, "news").say(RawRpcs.message("news", "hello again"));
    time.run(1_000);
    List<TestPeer> all = new ArrayList<>(few);
    all.addAll(many);
    assertThat(all.stream().filter(peer -> peer.heard.stream().anyMatch(w -> w.contains("again"))))
        .hasSize(15);
  }

  @Test
  void a_new_announced_message_is_requested() {
    TestPeer peer = TestPeer.of(node, "news");
    peer.say(RawRpcs.message("news", "known"));
    peer.news();
    peer.say(RawRpcs.have("news", "known", "new"));

    assertThat(peer.news()).containsExactly("IWANT new");
  }

  @Test
  void an_announcement_in_an_unsubscribed_topic_is_ignored() {
    node.join("silent", OptionsEditor.with(TopicOptions.DEFAULT, "subscribe", false));
    TestPeer peer = TestPeer.of(node, "silent");
    peer.news();
    peer.say(RawRpcs.have("silent", "new"), RawRpcs.have("unheard of", "new"));

    assertThat(peer.news()).isEmpty();
  }

  @Test
  void a_requested_message_is_sent() {
    TestPeer.of(node, "news").say(RawRpcs.message("news", "hello"));
    TestPeer outside = outside(1).getFirst();
    outside.say(RawRpcs.want("hello", "unheard of"));

    assertThat(outside.news()).containsExactly("MESSAGE news hello");
  }

  @Test
  void own_messages_flood_to_all_subscribers() {
    TestPeer inMesh = TestPeer.of(node, "news");
    inMesh.news();
    TestPeer outside = outside(1).getFirst();
    TestPeer stranger = TestPeer.of(node, "something else");
    stranger.news();

    assertThat(RouterNode.publish(topic, "hello").result()).isEqualTo(2);
    assertThat(inMesh.news()).containsExactly("MESSAGE news hello");
    assertThat(outside.news()).containsExactly("MESSAGE news hello");
    assertThat(stranger.news()).isEmpty();
  }

  @Test
  void messages_of_others_go_to_the_mesh_only() {
    TestPeer author = TestPeer.of(node, "news");
    TestPeer inMesh = TestPeer.of(node, "news");
    author.news();
    inMesh.news();
    TestPeer outside = outside(1).getFirst();
    author.say(RawRpcs.message("news", "hello"));

    assertThat(inMesh.news()).containsExactly("MESSAGE news hello");
    assertThat(outside.news()).isEmpty();
    assertThat(author.heard).isEmpty();
  }

  @Test
  void floodsub_peers_get_everything() {
    TestPeer flood = new TestPeer(node, Protocol.FLOODSUB, false, "10.0.0.9");
    flood.say(RawRpcs.subscribe("news"));
    flood.news();
    TestPeer.of(node, "news").say(RawRpcs.message("news", "hello"));
    RouterNode.publish(topic, "own");

    assertThat(flood.news()).containsExactly("MESSAGE news own", "MESSAGE news hello");
  }

  @Test
  void direct_peers_get_everything_and_are_heard_whatever_their_score() {
    TestPeer model = TestPeer.of(node);
    RouterNode friend =
        new RouterNode(
            time, OptionsEditor.with(RouterNode.OPTIONS, "direct", List.of(model.peer.id)));
    friend.join("news");
    Peer direct = friend.router.connected(model.peer.id, "10.0.0.9", false, model);
    friend.router.opened(direct, Protocol.MESHSUB_1_2);
    friend.router.received(direct, RawRpcs.subscribe("news"));
    friend.router.scores().penalize(direct.stats, 100);
    model.heard.clear();
    TestPeer.of(friend, "news").say(RawRpcs.message("news", "hello"));
    time.run(0);
    friend.router.received(direct, RawRpcs.message("news", "from a friend"));

    assertThat(model.heard).containsExactly("MESSAGE news hello");
    assertThat(friend.received).contains("from a friend");
    friend.router.received(direct, RawRpcs.graft("news"));
    time.run(0);
    assertThat(model.heard).contains("PRUNE news 60");
  }

  @Test
  void a_fanout_is_forgotten_a_minute_after_the_last_message() {
    RouterNode outsider =
        new RouterNode(
            time,
            OptionsEditor.with(
                RouterNode.OPTIONS,
                "mesh",
                OptionsEditor.with(MeshOptions.DEFAULT, "floodPublish", false)));
    JoinedTopic silent =
        outsider.join("news", OptionsEditor.with(TopicOptions.DEFAULT, "subscribe", false));
    for (int i = 0; i < 10; i++) {
      TestPeer.of(outsider, "news");
    }
    RouterNode.publish(silent, "one");
    time.run(59_000);
    assertThat(silent.fanout().peers()).hasSize(6);
    time.run(3_000);
    assertThat(silent.fanout().peers()).isEmpty();
  }

  @Test
  void a_fanout_replaces_peers_that_leave() {
    RouterNode outsider =
        new RouterNode(
            time,
            OptionsEditor.with(
                RouterNode.OPTIONS,
                "mesh",
                OptionsEditor.with(MeshOptions.DEFAULT, "floodPublish", false)));
    JoinedTopic silent =
        outsider.join("news", OptionsEditor.with(TopicOptions.DEFAULT, "subscribe", false));
    List<TestPeer> peers = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      peers.add(TestPeer.of(outsider, "news"));
    }
    RouterNode.publish(silent, "one");
    peers.stream()
        .filter(peer -> silent.fanout().peers().contains(peer.peer))
        .limit(3)
        .toList()
        .forEach(TestPeer::leave);
    time.run(1_100);

    assertThat(silent.fanout().peers()).hasSize(6);
  }

  @Test
  void messages_of_topics_that_are_not_joined_are_counted_and_skipped() {
    TestPeer peer = TestPeer.of(node);
    peer.say(RawRpcs.message("unheard of", "hello"));

    assertThat(node.router.stats().unknownTopics()).isEqualTo(1);
    assertThat(peer.score()).isZero();
  }

  @Test
  void many_messages_of_a_turn_go_out_in_few_rpcs() {
    TestPeer peer = TestPeer.of(node, "news");
    peer.news();
    peer.lengths.clear();
    for (int i = 0; i < 100; i++) {
      RouterNode.publish(topic, "message " + i);
    }
    peer.news();

    assertThat(peer.lengths).hasSize(1);
  }

  @Test
  void a_message_without_an_id_is_dropped() {
    RouterNode picky = new RouterNode(time, RouterNode.OPTIONS.withMessageId(_ -> null));
    JoinedTopic joined = picky.join("news");
    TestPeer.of(picky, "news").say(RawRpcs.message("news", "hello"));

    assertThat(picky.received).isEmpty();
    assertThat(RouterNode.publish(joined, "hello").failed()).isTrue();
  }

  @Test
  void too_long_a_message_is_not_published() {
    JoinedTopic narrow = node.join("narrow", TopicOptions.DEFAULT.withMaxMessageSize(5));

    assertThat(RouterNode.publish(narrow, "123456").failed()).isTrue();
    assertThat(RouterNode.publish(narrow, "12345").succeeded()).isTrue();
  }

  @Test
  void nothing_is_published_in_a_topic_that_was_left() {
    topic.leave();

    assertThat(RouterNode.publish(topic, "hello").failed()).isTrue();
    topic.leave();
  }
}
