package dev.parley.libp2p.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.keys.PeerId;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SimSwarmTest {

  @Test
  void a_random_graph_is_connected() {
    SimSwarm cluster = new SimSwarm(1).start(50).connectRandomly(6);
    TreeSet<PeerId> seen = new TreeSet<>();
    visit(cluster, cluster.node(0), seen);
    assertThat(seen).hasSize(50);
  }

  @Test
  void the_same_seed_gives_the_same_run() {
    assertThat(run(5)).isEqualTo(run(5)).isNotEqualTo(run(6));
  }

  @Test
  void the_same_seed_gives_the_same_run_with_noise_too() {
    assertThat(noisy(5)).isEqualTo(noisy(5)).isNotEqualTo(noisy(6));
  }

  @Test
  void streams_work_and_a_restarted_host_is_reached_again() {
    SimSwarm cluster =
        new SimSwarm(2)
            .onStart(node ->
                node.host()
                    .handle("/echo", StreamLimits.DEFAULT, stream -> stream.handler(stream::write)))
            .start(2)
            .connectRandomly(2);
    assertThat(echo(cluster)).isEqualTo("hello");
    cluster.crash(cluster.node(1));
    cluster.restart(cluster.node(1));
    cluster.until(
        "the broken connection is noticed", 300_000, () -> cluster.host(0).connections().isEmpty());
    cluster.await(cluster.host(0).connect(cluster.node(1).address()));
    assertThat(echo(cluster)).isEqualTo("hello");
  }

  @Test
  void a_condition_that_never_holds_fails_with_its_name() {
    assertThatThrownBy(() -> new SimSwarm(1).until("pigs fly", 100, () -> false))
        .hasMessageContaining("pigs fly");
  }

  private static String echo(SimSwarm cluster) {
    Stream stream = cluster.await(cluster.host(0).open(cluster.node(1).peerId(), "/echo"));
    StringBuilder answer = new StringBuilder();
    stream.handler(answer::append);
    stream.write(io.vertx.core.buffer.Buffer.buffer("hello"));
    cluster.run(1_000);
    return answer.toString();
  }

  private static void visit(SimSwarm cluster, SimSwarm.Node node, TreeSet<PeerId> seen) {
    if (seen.add(node.peerId())) {
      node.host()
          .connections()
          .forEach(connection ->
              cluster.nodes().stream()
                  .filter(other -> other.peerId().equals(connection.remotePeer()))
                  .forEach(other -> visit(cluster, other, seen)));
    }
  }

  private static String run(long seed) {
    SimSwarm cluster =
        new SimSwarm(seed, SimOptions.DEFAULT.withLatency(Latency.around(40, 0.5)).withLoss(0.01));
    return cluster.start(20).connectRandomly(6).run(60_000).trace().toString();
  }

  private static List<Object> noisy(long seed) {
    SimSwarm cluster = new SimSwarm(seed).withNoise();
    cluster.start(6).connectRandomly(4).run(10_000);
    return List.of(cluster.trace().toString(), cluster.network().bytesDelivered());
  }
}
