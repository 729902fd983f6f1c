package dev.parley.libp2p.kad;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.libp2p.sim.SimSwarm;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Peers that ask and ask: on one stream, on many, under many names, without reading.
@Tag("slow")
class RequestFloodAttackTest {

  private static final RequestRate RATE = KademliaOptions.DEFAULT.requests();

  private final SimSwarm cluster = new SimSwarm(13);
  private final KadNetwork network = new KadNetwork(cluster);

  @Test
  void ten_thousand_requests_on_one_stream_get_a_burst_of_answers() {
    network.start(3);
    SimSwarm.Node victim = cluster.node(1);
    RequestStream attack = RequestStream.open(cluster, network.startStranger(), victim);
    long before = answers(victim);
    KademliaMessage request = KademliaMessage.findNode(network.anyName());

    for (int i = 0; i < 10_000; i++) {
      attack.ask(request);
    }
    cluster.run(5_000);

    assertThat(answers(victim) - before).isLessThanOrEqualTo(RATE.burst() + 5L * RATE.perSecond());
    assertThat(attack.closed).isTrue();
  }

  @Test
  void many_streams_share_one_rate_limit() {
    network.start(3);
    SimSwarm.Node victim = cluster.node(1);
    SimSwarm.Node mallory = network.startStranger();
    long before = answers(victim);
    for (int i = 0; i < 1_000; i++) {
      RequestStream attack = RequestStream.open(cluster, mallory, victim);
      attack.ask(KademliaMessage.findNode(network.anyName()));
      attack.stream.end();
      cluster.run(5);
    }
    long seconds = cluster.time().now() / 1_000 + 1;

    assertThat(answers(victim) - before)
        .isLessThanOrEqualTo(RATE.burst() + seconds * RATE.perSecond());
  }

  @Test
  void streams_per_peer_are_limited() {
    network.start(3);
    SimSwarm.Node victim = cluster.node(1);
    SimSwarm.Node mallory = network.startStranger();
    List<RequestStream> attacks = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      attacks.add(RequestStream.open(cluster, mallory, victim));
      attacks.get(i).write(new byte[] {50});
    }
    cluster.run(1_000);

    assertThat(attacks).filteredOn(attack -> !attack.closed).hasSize(32);
    cluster.run(15_000);
    assertThat(attacks).allMatch(attack -> attack.closed);
  }

  @Test
  void many_peer_ids_together_stay_within_the_total_limit() {
    RequestRate low = new RequestRate(20, 100, 150);
    network.with(OptionsEditor.with(KademliaOptions.DEFAULT, "requests", low)).start(3);
    SimSwarm.Node victim = cluster.node(1);
    List<RequestStream> attacks = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      attacks.add(RequestStream.open(cluster, network.startStranger(), victim));
    }
    cluster.run(2_000);
    long before = answers(victim);

    for (RequestStream attack : attacks) {
      for (int i = 0; i < 90; i++) {
        attack.ask(KademliaMessage.findNode(network.anyName()));
      }
    }
    cluster.run(1_000);

    assertThat(answers(victim) - before).isLessThanOrEqualTo(2L * low.totalPerSecond());
  }

  @Test
  void no_answers_are_built_for_a_peer_that_does_not_read() {
    RequestRate generous = new RequestRate(1_000_000, 1_000_000, 1_000_000);
    network.with(OptionsEditor.with(KademliaOptions.DEFAULT, "requests", generous)).start(25);
    SimSwarm.Node victim = cluster.node(1);
    RequestStream attack = RequestStream.open(cluster, network.startStranger(), victim);
    attack.stream.pause();
    long before = network.kad(victim).stats().sentBytes();

    for (int i = 0; i < 20_000; i++) {
      attack.ask(KademliaMessage.findNode(network.anyName()));
    }
    cluster.run(5_000);

    // What a stream's window and the buffers of its connection take, and not 25 megabytes.
    assertThat(network.kad(victim).stats().sentBytes() - before).isLessThan(2L << 20);
    cluster.run(10_000);
    assertThat(attack.closed).isTrue();
  }

  private long answers(SimSwarm.Node node) {
    return network.kad(node).stats().answers();
  }
}
