package dev.parley.libp2p.kad;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.sim.Latency;
import dev.parley.libp2p.sim.SimOptions;
import dev.parley.libp2p.sim.SimSwarm;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Networks of real hosts in virtual time.
@Tag("slow")
@Order(1)
class KademliaNetworkTest {

  private static final Logger LOG = LoggerFactory.getLogger(KademliaNetworkTest.class);
  private static final SimOptions INTERNET =
      SimOptions.DEFAULT.withLatency(Latency.around(40, 0.5));

  static IntStream sizes() {
    return IntStream.of(50, TestSize.of(50, 120)).distinct();
  }

  @ParameterizedTest
  @MethodSource("sizes")
  void every_lookup_finds_the_closest_k_and_asks_few(int size) {
    KadNetwork network = new KadNetwork(new SimSwarm(size, INTERNET)).start(size).refresh();
    int lookups = 30;
    long queries = 0;
    long bytes = 0;
    for (int i = 0; i < lookups; i++) {
      SimSwarm.Node from = network.anyNode();
      byte[] name = network.anyName();
      KademliaStats before = network.kad(from).stats();

      assertThat(network.find(from, name)).isEqualTo(network.nearest(from, name));

      KademliaStats after = network.kad(from).stats();
      queries += after.queries() - before.queries();
      bytes += after.sentBytes() - before.sentBytes();
      bytes += after.receivedBytes() - before.receivedBytes();
    }
    LOG.info("{} hosts: {} queries, {} bytes a lookup", size, queries / lookups, bytes / lookups);
    assertThat(queries / (double) lookups)
        .isLessThan(KadNetwork.K + 2 * Math.log(size) / Math.log(2));
  }

  @Test
  void lookups_survive_the_death_of_one_in_five() {
    int size = TestSize.of(35, 60);
    KadNetwork network = new KadNetwork(new SimSwarm(3, INTERNET)).start(size).refresh();
    List<SimSwarm.Node> nodes = new ArrayList<>(network.cluster.nodes().subList(1, size));
    Collections.shuffle(nodes, network.cluster.random());
    nodes.subList(0, size / 5).forEach(network.cluster::crash);

    List<PeerId> first = network.find(nodes.get(20), network.anyName());
    assertThat(first).hasSize(KadNetwork.K);

    network.cluster.run(1_300_000);
    for (int i = 0; i < 20; i++) {
      SimSwarm.Node from = network.anyNode();
      byte[] name = network.anyName();
      assertThat(network.find(from, name)).isEqualTo(network.nearest(from, name));
    }
  }

  @Test
  void a_node_that_restarts_is_found_again() {
    int size = TestSize.of(28, 40);
    KadNetwork network = new KadNetwork(new SimSwarm(4, INTERNET)).start(size).refresh();
    SimSwarm.Node node = network.cluster.node(7);
    network.cluster.crash(node);
    network.cluster.run(120_000);

    network.cluster.restart(node);
    network.cluster.await(network.enter(node));
    network.cluster.run(5_000);

    SimSwarm.Node other = network.cluster.node(23);
    assertThat(network.find(other, node.peerId().bytes())).startsWith(node.peerId());
    byte[] name = network.anyName();
    assertThat(network.find(node, name)).isEqualTo(network.nearest(node, name));
  }

  @Test
  void a_partitioned_network_reconnects() {
    int size = TestSize.of(26, 40);
    KadNetwork network = new KadNetwork(new SimSwarm(5, INTERNET)).start(size).refresh();
    SimSwarm cluster = network.cluster;
    cluster
        .network()
        .partition(
            cluster.nodes().subList(size / 2, size).stream().map(SimSwarm.Node::ip).toList());
    cluster.run(TestSize.of(30, 60) * 60_000L);
    assertThat(network.find(cluster.node(1), network.anyName())).hasSizeLessThan(KadNetwork.K);

    cluster.network().heal();
    cluster.run(1_800_000);

    for (int i = 0; i < 20; i++) {
      SimSwarm.Node from = network.anyNode();
      byte[] name = network.anyName();
      assertThat(network.find(from, name)).isEqualTo(network.nearest(from, name));
    }
  }

  @Test
  void the_same_seed_leaves_the_same_trace() {
    assertThat(trace(6)).isEqualTo(trace(6)).isNotEqualTo(trace(7));
  }

  private static String trace(long seed) {
    KadNetwork network = new KadNetwork(new SimSwarm(seed, INTERNET.withLoss(0.01))).start(20);
    network.find(network.anyNode(), network.anyName());
    return network.cluster.run(700_000).trace().toString();
  }
}
