package dev.parley.libp2p.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.peers.PeersFile.Entry;
import dev.parley.libp2p.sim.SimSwarm;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RememberedPeersTest {

  private static final int NEIGHBOURS = 6;

  private static final int ENOUGH = 8;

  @TempDir Path directory;

  private final SimSwarm cluster = new SimSwarm(1).start(1 + NEIGHBOURS);
  private PeersFile file;

  @BeforeEach
  void open() {
    file = new PeersFile(directory.resolve("peers"));
  }

  @Test
  void a_restarted_host_finds_its_network_again() {
    start(ENOUGH);
    connectToAll();
    cluster.run(61_000);
    restart();
    assertThat(host().connections()).isEmpty();

    start(ENOUGH);
    cluster.run(5_000);
    assertThat(host().connections()).hasSize(NEIGHBOURS);
  }

  @Test
  void dialling_stops_when_there_are_enough_peers() {
    file.save(everybody());
    start(2);
    cluster.run(600_000);

    assertThat(host().connections()).hasSize(2);
    assertThat(host().stats().dialled()).isEqualTo(2);
  }

  @Test
  void dead_peers_do_not_block_dialling_the_others() {
    file.save(everybody());
    cluster.crash(cluster.node(NEIGHBOURS));
    cluster.crash(cluster.node(NEIGHBOURS - 1));
    start(NEIGHBOURS - 2);
    cluster.run(60_000);

    assertThat(host().connections()).hasSize(NEIGHBOURS - 2);
  }

  @Test
  void a_host_that_lost_all_peers_tries_again() {
    file.save(everybody());
    start(2);
    cluster.run(5_000);
    host().connections().forEach(connection -> connection.close("gone"));
    cluster.run(70_000);

    assertThat(host().connections()).hasSize(2);
  }

  @Test
  void a_bootstrap_node_finds_its_inbound_peers_again() {
    start(ENOUGH);
    for (int i = 1; i <= NEIGHBOURS; i++) {
      cluster.await(cluster.connect(cluster.node(i), cluster.node(0)));
    }
    cluster.run(61_000);
    restart();

    start(ENOUGH);
    cluster.run(5_000);
    assertThat(host().connections()).hasSize(NEIGHBOURS);
  }

  @Test
  void only_dialled_peers_count_as_proven() {
    RememberedPeers remembered = start(ENOUGH);
    cluster.await(cluster.connect(cluster.node(1), cluster.node(0)));
    cluster.await(cluster.connect(cluster.node(0), cluster.node(2)));
    cluster.run(1_000);
    cluster.await(remembered.close());

    assertThat(file.load())
        .extracting(Entry::peer, Entry::address, Entry::proven)
        .containsExactlyInAnyOrder(
            Tuple.tuple(cluster.node(1).peerId(), listening(1), false),
            Tuple.tuple(cluster.node(2).peerId(), listening(2), true));
  }

  @Test
  void inbound_peers_are_dialled_after_proven_peers() {
    List<Entry> entries = new ArrayList<>();
    for (int i = 1; i <= NEIGHBOURS; i++) {
      entries.add(new Entry(cluster.node(i).peerId(), listening(i), i, i <= 2));
    }
    file.save(entries);
    start(2);
    cluster.run(10_000);

    assertThat(host().connections())
        .extracting(Connection::remotePeer)
        .containsExactlyInAnyOrder(cluster.node(1).peerId(), cluster.node(2).peerId());
  }

  @Test
  void inbound_peers_do_not_evict_proven_peers() {
    file.save(
        IntStream.range(0, PeersFile.MAX_ENTRIES)
            .mapToObj(i -> new Entry(TestPeers.peer(i), TestPeers.address(i), i, true))
            .toList());
    RememberedPeers remembered = start(1);
    cluster.await(cluster.connect(cluster.node(1), cluster.node(0)));
    cluster.run(2_000);
    cluster.await(remembered.close());

    assertThat(file.load()).hasSize(PeersFile.MAX_ENTRIES).allMatch(Entry::proven);
  }

  @Test
  void the_last_seen_time_is_updated_while_a_peer_is_connected() {
    RememberedPeers remembered = start(ENOUGH);
    connectToAll();
    cluster.run(3_600_000);
    cluster.await(remembered.close());

    long now = host().loop().wallClock();
    assertThat(file.load()).hasSize(NEIGHBOURS);
    assertThat(file.load()).extracting(Entry::lastSeenMillis).allMatch(seen -> seen > now - 1_000);
  }

  @Test
  void a_host_without_a_disk_works_anyway() {
    file = new PeersFile(directory.resolve("no/such/place"));
    RememberedPeers remembered = start(ENOUGH);
    connectToAll();
    cluster.run(200_000);

    assertThat(host().connections()).hasSize(NEIGHBOURS);
    Future<Void> closed = remembered.close();
    cluster.run(1_000);
    assertThat(closed.succeeded()).isTrue();
  }

  @Test
  void nobody_is_dialled_after_the_close() {
    file.save(everybody());
    RememberedPeers remembered = start(ENOUGH);
    cluster.run(100);
    int connected = host().connections().size();
    Future<Void> first = remembered.close();
    Future<Void> second = remembered.close();
    cluster.run(200_000);

    assertThat(first.succeeded()).isTrue();
    assertThat(second.succeeded()).isTrue();
    assertThat(host().connections()).hasSize(connected);
  }

  private Host host() {
    return cluster.host(0);
  }

  private RememberedPeers start(int enoughConnections) {
    return RememberedPeers.start(host(), file, Runnable::run, enoughConnections);
  }

  private void restart() {
    cluster.crash(cluster.node(0));
    cluster.restart(cluster.node(0));
  }

  private void connectToAll() {
    for (int i = 1; i <= NEIGHBOURS; i++) {
      cluster.await(cluster.connect(cluster.node(0), cluster.node(i)));
    }
  }

  private List<Entry> everybody() {
    List<Entry> entries = new ArrayList<>();
    for (int i = 1; i <= NEIGHBOURS; i++) {
      entries.add(new Entry(cluster.node(i).peerId(), listening(i), i, true));
    }
    return entries;
  }

  private Multiaddr listening(int node) {
    return cluster.node(node).address().withoutPeer();
  }
}
