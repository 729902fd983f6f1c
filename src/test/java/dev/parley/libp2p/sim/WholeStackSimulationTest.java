package dev.parley.libp2p.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.TestSize;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.libp2p.kad.KademliaOptions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Everything at once: Noise, yamux, identify, Kademlia and signed gossip, over a poor network.
@Tag("slow")
class WholeStackSimulationTest {

  private static final int HOSTS = TestSize.of(20, 30);
  private static final SimOptions POOR =
      SimOptions.DEFAULT
          .withLatency(Latency.around(60, 0.7))
          .withLoss(0.02)
          .withBytesPerSecond(1_000_000)
          .withShredded(true);

  @Test
  void hosts_with_one_bootstrap_peer_form_a_network_and_exchange_messages() {
    assertThat(run(31)).isEqualTo(run(31)).isNotEqualTo(run(32));
  }

  private static String run(long seed) {
    SimSwarm cluster = new SimSwarm(seed, POOR).withNoise();
    KademliaWorld kademlia = new KademliaWorld(cluster, KademliaOptions.DEFAULT);
    GossipOptions signed = OptionsEditor.with(GossipOptions.DEFAULT, "mesh", GossipWorld.DEGREE_8);
    GossipWorld gossip = new GossipWorld(cluster, signed, kademlia::start);
    cluster.start(HOSTS);
    kademlia.enterThroughTheFirst(200);
    cluster.run(20_000);
    gossip.chatter(20, 2_000, 20_000);
    cluster.run(10_000);
    assertThat(gossip.deliveries().isComplete()).isTrue();
    assertThat(kademlia.recall(20)).isEqualTo(1.0);

    churn(cluster, kademlia);
    gossip.chatter(20, 2_000, 20_000);
    cluster.run(10_000);
    assertThat(gossip.deliveries().isComplete()).isTrue();
    System.out.println(gossip.figures("whole stack, seed " + seed));
    return cluster.trace().toString();
  }

  /// A fifth of the hosts is switched off and on again.
  private static void churn(SimSwarm cluster, KademliaWorld kademlia) {
    cluster.nodes().stream().filter(node -> node.index() % 5 == 3).forEach(cluster::crash);
    cluster.run(30_000);
    cluster.nodes().stream()
        .filter(node -> !node.isUp())
        .forEach(node -> {
          cluster.restart(node);
          kademlia.node(node.index()).bootstrap(List.of(cluster.node(0).address()));
        });
    cluster.run(60_000);
  }
}
