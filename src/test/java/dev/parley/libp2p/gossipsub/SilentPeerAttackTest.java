package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.sim.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Peers that answer nothing, to make this host connect again and again.
class SilentPeerAttackTest {

  private final VirtualTime time = new VirtualTime(1);
  private final RouterNode node = RouterNode.on(time);
  private final JoinedTopic topic = node.join("news");

  private void talk(int minutes) {
    for (int i = 0; i < minutes * 12; i++) {
      RouterNode.publish(topic, "at " + time.loop().now());
      time.run(5_000);
    }
  }

  @Test
  void a_silent_peer_causes_one_reconnect_in_ten_minutes() {
    TestPeer peer = TestPeer.of(node, "news");
    int connections = 1;
    for (int minute = 0; minute < 60; minute++) {
      int before = node.reconnected.size();
      talk(1);
      if (node.reconnected.size() > before) {
        peer.leave();
        peer = peer.again("news");
        connections++;
      }
    }

    assertThat(connections).isBetween(4, 7);
  }

  @Test
  void many_silent_peers_cause_few_reconnects() {
    List<TestPeer> peers = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      TestPeer peer = TestPeer.of(node, "news");
      peer.say(RawRpcs.graft("news"));
      peers.add(peer);
    }
    for (int minute = 0; minute < 10; minute++) {
      talk(1);
      for (TestPeer peer : List.copyOf(peers)) {
        if (node.reconnected.contains(peer.peer.id)) {
          peer.leave();
          peers.remove(peer);
        }
      }
    }

    assertThat(node.reconnected).hasSize(MeshCheck.MAX_RECONNECTS);
  }
}
