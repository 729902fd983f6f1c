package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.sim.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Identities from many addresses that dial in and graft themselves into a mesh.
class SybilMeshAttackTest {

  private final VirtualTime time = new VirtualTime(1);
  private final RouterNode node = RouterNode.on(time);
  private final JoinedTopic topic = node.join("news");

  private List<TestPeer> peers(int count, boolean dialled) {
    List<TestPeer> peers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      TestPeer peer =
          new TestPeer(node, Protocol.MESHSUB_1_2, dialled, (dialled ? "10.1.1." : "66.6.6.") + i);
      peer.say(RawRpcs.subscribe("news"));
      peers.add(peer);
    }
    return peers;
  }

  private long inMesh(List<TestPeer> peers) {
    return peers.stream().filter(peer -> topic.mesh().peers().contains(peer.peer)).count();
  }

  @Test
  void the_mesh_always_keeps_some_outbound_peers() {
    List<TestPeer> sybils = peers(200, false);
    sybils.forEach(sybil -> sybil.say(RawRpcs.graft("news")));
    List<TestPeer> honest = peers(5, true);
    for (int second = 0; second < 120; second++) {
      sybils.forEach(sybil -> keepTrying(sybil));
      time.run(1_000);
      assertThat(topic.meshPeers()).hasSizeLessThanOrEqualTo(14);
    }

    assertThat(inMesh(honest)).isGreaterThanOrEqualTo(2);
  }

  private void keepTrying(TestPeer sybil) {
    if (!topic.mesh().backoffs().isActive(sybil.peer.id, time.now())) {
      sybil.say(RawRpcs.graft("news"));
    }
  }

  @Test
  void inbound_peers_cannot_grow_a_full_mesh() {
    peers(300, false).forEach(sybil -> sybil.say(RawRpcs.graft("news")));

    assertThat(topic.meshPeers()).hasSize(12);
  }

  @Test
  void peers_with_a_good_score_are_kept_before_newcomers() {
    List<TestPeer> sybils = peers(11, false);
    sybils.forEach(sybil -> sybil.say(RawRpcs.graft("news")));
    TestPeer honest = peers(1, false).getFirst();
    honest.say(RawRpcs.graft("news"));
    for (int i = 0; i < 20; i++) {
      honest.say(RawRpcs.message("news", "message " + i));
    }
    peers(2, true).forEach(dialled -> dialled.say(RawRpcs.graft("news")));
    time.run(1_000);

    assertThat(topic.meshPeers()).hasSize(6).contains(honest.peer.id);
  }

  @Test
  void own_messages_reach_those_outside_of_the_mesh_too() {
    peers(12, false).forEach(sybil -> sybil.say(RawRpcs.graft("news")));
    TestPeer outside = peers(1, false).getFirst();
    outside.news();
    RouterNode.publish(topic, "hello");

    assertThat(outside.news()).contains("MESSAGE news hello");
  }
}
