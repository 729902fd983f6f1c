package dev.parley.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.pubsub.PubSubStats;
import dev.parley.libp2p.sim.Latency;
import dev.parley.libp2p.sim.SimOptions;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How often nodes send a record and how late it arrives, with and without [PeerAudiences].
@Tag("slow")
class GossipCopiesTest {

  private static final int LINK_MILLIS = 20;
  private static final SimOptions EQUAL_LINKS =
      SimOptions.DEFAULT.withLatency(Latency.fixed(LINK_MILLIS));
  private static final SimOptions UNEQUAL_LINKS =
      SimOptions.DEFAULT.withLatency(Latency.around(LINK_MILLIS, 0.3)).withLoss(0.01);
  private static final int RECORDS = 40;
  private static final int MANY = TestSize.of(20, 40);

  @TempDir Path directory;

  /// Copies and bytes are those of one node for one record; delays are in milliseconds.
  private record Figures(double copies, long bytes, int p50, int p99, int max) {}

  private record Comparison(Figures standard, Figures parley) {}

  @Test
  void eight_connected_nodes_send_a_record_less_than_three_times_without_extra_delay() {
    Comparison all = compare("8 nodes, all connected", 8, EQUAL_LINKS, PeerNetwork::connectAll);

    assertThat(all.standard().copies()).isGreaterThan(4.5);
    assertThat(all.parley().copies()).isLessThan(3);
    assertThat(all.parley().bytes()).isLessThan(all.standard().bytes() * 6 / 10);
    assertThat(all.parley().max()).isEqualTo(all.standard().max());
  }

  @Test
  void more_nodes_on_unequal_links_send_less_than_half_as_much() {
    Comparison all =
        compare(MANY + " nodes, all connected", MANY, UNEQUAL_LINKS, PeerNetwork::connectAll);

    assertThat(all.parley().copies()).isLessThan(all.standard().copies() / 2);
    assertThat(all.parley().p50()).isLessThanOrEqualTo(all.standard().p50() + 1);
  }

  @Test
  void nodes_with_few_connections_get_records_as_early_as_before() {
    Comparison sparse =
        compare(
            MANY + " nodes, 8 connections each",
            MANY,
            EQUAL_LINKS,
            network -> network.cluster().connectRandomly(8));

    assertThat(sparse.parley().copies()).isLessThan(sparse.standard().copies());
    assertThat(sparse.parley().p50()).isEqualTo(sparse.standard().p50());
    assertThat(sparse.parley().max()).isEqualTo(sparse.standard().max());
  }

  @Test
  void a_hub_forwards_at_once_to_all_nodes_that_have_no_other_peer() {
    try (PeerNetwork network = start("hub", 8, EQUAL_LINKS)) {
      Host hub = network.peer(0).host();
      IntStream.range(1, 8).forEach(leaf -> network.connect(network.peer(leaf).host(), hub));

      assertThat(measure(network, 8).max()).isLessThan(3 * LINK_MILLIS);
    }
  }

  @Test
  void a_node_that_lost_its_link_to_the_origin_gets_announcements_and_soon_copies_again() {
    try (PeerNetwork network = start("cut", 6, EQUAL_LINKS)) {
      measure(network.connectAll(), 6);
      Host origin = network.peer(0).host();
      origin.ban(network.peer(1).host().peerId(), 3_600_000, "the link is cut");

      for (int i = 0; i < 20; i++) {
        assertThat(send(network, 0, 6)).allMatch(delay -> delay < 1_000 + 5 * LINK_MILLIS);
      }
      network.run(PeerAudiences.REFRESH_MILLIS);
      send(network, 0, 6);
      for (int i = 0; i < 20; i++) {
        assertThat(send(network, 0, 6)).allMatch(delay -> delay < 3 * LINK_MILLIS);
      }
    }
  }

  private Comparison compare(String name, int nodes, SimOptions links, Consumer<PeerNetwork> wire) {
    Figures standard;
    try (PeerNetwork network = start("standard", nodes, links)) {
      IntStream.range(0, nodes)
          .forEach(i -> network.peer(i).host().unhandle(PeerAudiences.PROTOCOL));
      wire.accept(network);
      standard = measure(network, nodes);
    }
    try (PeerNetwork network = start("parley", nodes, links)) {
      wire.accept(network);
      Comparison both = new Comparison(standard, measure(network, nodes));
      System.out.println(name + ": " + both);
      return both;
    }
  }

  private PeerNetwork start(String name, int nodes, SimOptions links) {
    // So rarely that nothing comes by sync.
    PeerNetwork network = new PeerNetwork(directory.resolve(name), 1).withSyncTick(86_400_000);
    network.cluster().network().options(links);
    return network.start(nodes);
  }

  /// Lets the nodes write in turn. The first record of each is not counted.
  private static Figures measure(PeerNetwork network, int nodes) {
    network.run(5_000);
    IntStream.range(0, nodes).forEach(origin -> send(network, origin, nodes));
    network.run(4_000);
    long copies = copies(network, nodes);
    long bytes = network.cluster().network().bytesDelivered();
    List<Integer> delays = new ArrayList<>();
    for (int i = 0; i < RECORDS; i++) {
      delays.addAll(send(network, i % nodes, nodes));
    }
    network.run(4_000);
    Collections.sort(delays);
    return new Figures(
        (double) (copies(network, nodes) - copies) / nodes / RECORDS,
        (network.cluster().network().bytesDelivered() - bytes) / nodes / RECORDS,
        delays.get(delays.size() / 2),
        delays.get(delays.size() * 99 / 100),
        delays.getLast());
  }

  /// Writes a record, and returns after how many milliseconds each other node had it.
  private static List<Integer> send(PeerNetwork network, int origin, int nodes) {
    Peer writer = network.peer(origin);
    List<Peer> all = IntStream.range(0, nodes).mapToObj(network::peer).toList();
    long before = signatureChecks(all);
    writer.write(
        writer.author(1).message(writer.author(2).address(), "x".repeat(256), network.nowMs()));
    List<Integer> delays = new ArrayList<>();
    for (int millis = 1; delays.size() < nodes - 1 || millis <= 125; millis++) {
      assertThat(millis).as("the time until every node has the record").isLessThan(3_000);
      network.run(1);
      int arrived = (int) (signatureChecks(all) - before);
      delays.addAll(Collections.nCopies(arrived - delays.size(), millis));
    }
    return delays;
  }

  /// A node checks the signature of a record once, when it first arrives.
  private static long signatureChecks(List<Peer> peers) {
    return peers.stream().mapToLong(peer -> peer.verifier().signatureChecks()).sum();
  }

  private static long copies(PeerNetwork network, int nodes) {
    long copies = 0;
    for (int i = 0; i < nodes; i++) {
      PubSubStats stats = network.peer(i).peers().gossip().pubsub().stats();
      copies += stats.delivered() + stats.duplicates();
    }
    return copies;
  }
}
