package dev.parley.node.replication.files;

import static dev.parley.node.replication.files.TransferNetwork.MINUTE;
import static dev.parley.node.replication.files.TransferNetwork.SECOND;
import static dev.parley.node.replication.files.TransferNetwork.TRACKED;
import static dev.parley.node.replication.files.TransferNetwork.pieces;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.sim.SimOptions;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Warning;
import dev.parley.node.replication.files.TransferNetwork.Node;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// When a node asks whom for which piece, in virtual time.
class FileTransferTest {

  private final TransferNetwork network = new TransferNetwork();
  private final Node origin = network.start();
  private final Node node = network.start();

  @Test
  void each_piece_travels_once_and_from_the_origin() {
    Node other = network.start();
    network.connect(node, other);
    network.connect(node, origin);
    network.run(SECOND);
    long before = network.cluster.network().bytesDelivered();

    LiveFile file = network.upload(origin, pieces(8) + 5);
    other.files().hold(file, 0, 9);
    network.awaitFile(node, file, 5 * SECOND);
    network.run(SECOND);

    assertThat(node.files().written).hasSize(9);
    assertThat(other.served()).isZero();
    assertThat(network.cluster.network().bytesDelivered() - before)
        .isBetween(file.size(), file.size() * 102 / 100);
    assertThat(node.transfer().state().missing()).isZero();
  }

  @Test
  void running_upload_is_followed_through_a_third_node() {
    Node far = network.start();
    network.connect(node, origin);
    network.connect(far, node);
    LiveFile file = network.announce(origin, pieces(4));

    for (int index = 0; index < 4; index++) {
      origin.files().hold(file, index, index + 1);
      network.run(4 * SECOND);
      assertThat(far.files().written).hasSize(index + 1);
    }
  }

  @Test
  void pieces_are_collected_from_several_peers_when_the_origin_is_gone() {
    Node first = network.start();
    Node second = network.start();
    LiveFile file = network.announce(origin, pieces(4));
    first.files().hold(file, 0, 3);
    second.files().hold(file, 1, 4);

    network.connect(node, first);
    network.connect(node, second);

    network.awaitFile(node, file, 5 * SECOND);
    assertThat(node.files().written).containsExactlyInAnyOrder(0, 1, 2, 3);
  }

  @Test
  void broken_connection_costs_only_the_pieces_in_flight() {
    LiveFile file = network.upload(origin, pieces(12));
    network.connect(node, origin);
    network.cluster.until("some pieces came", MINUTE, () -> node.files().written.size() >= 3);
    node.host().disconnect(origin.host().peerId(), "broken");
    network.run(SECOND);
    assertThat(node.files().hasAll(file)).isFalse();

    network.connect(node, origin);

    network.awaitFile(node, file, 10 * SECOND);
    assertThat(node.files().written).hasSize(12);
  }

  @Test
  void wanted_piece_and_small_file_overtake_a_large_file() {
    TransferNetwork slow = new TransferNetwork(SimOptions.DEFAULT.withBytesPerSecond(500_000));
    Node from = slow.start();
    Node to = slow.start();
    slow.connect(to, from);
    LiveFile large = slow.upload(from, pieces(1_000));
    slow.run(2 * SECOND);

    to.transfer().want(large, 700);
    LiveFile small = slow.upload(from, 100);
    slow.run(5 * SECOND);

    assertThat(to.files().written).containsSubsequence(700, 701);
    assertThat(to.files().hasAll(small)).isTrue();
  }

  @Test
  void file_that_nobody_has_is_asked_for_ever_more_rarely_and_is_no_warning() {
    network.connect(node, origin);
    network.announce(network.start(), pieces(2) + 7);
    network.run(10 * MINUTE);
    int before = node.files().lookups;

    network.run(10 * MINUTE);

    // Each round is one lookup of its own, and one for the same question of its peer.
    assertThat(node.files().lookups - before).isBetween(2, 4);
    assertThat(node.transfer().state().missing()).isOne();
    assertThat(node.transfer().state().missingBytes()).isEqualTo(pieces(2) + 7);
    assertThat(node.transfer().warnings()).isEmpty();
  }

  @Test
  void new_peer_is_asked_at_once() {
    LiveFile file = network.upload(origin, 100);
    network.run(10 * MINUTE);

    network.connect(origin, node);

    network.awaitFile(node, file, SECOND);
  }

  @Test
  void reader_ends_the_pause_of_a_file() {
    network.connect(node, origin);
    LiveFile file = network.announce(origin, 100);
    network.run(10 * MINUTE);
    origin.files().hold(file, 0, 1);

    node.transfer().want(file, 0);

    network.awaitFile(node, file, SECOND);
  }

  @Test
  void new_node_fetches_more_files_than_it_tracks() {
    List<LiveFile> files =
        Stream.generate(() -> network.upload(origin, 10)).limit(5 * TRACKED).toList();
    Node late = network.start();
    network.run(5 * SECOND);
    assertThat(late.transfer().state().missing()).isEqualTo(files.size());
    assertThat(late.transfer().state().missingBytes()).isEqualTo(10L * files.size());

    network.connect(late, origin);
    network.run(20 * SECOND);

    assertThat(files).allMatch(late.files()::hasAll);
    assertThat(late.transfer().state().missing()).isZero();
  }

  @Test
  void file_that_is_no_longer_live_is_not_missing() {
    LiveFile withdrawn = network.announce(origin, 100);
    network.announce(origin, 100);
    network.run(10 * MINUTE);

    node.files().live.remove(withdrawn.ref());
    node.transfer().changed(List.of(withdrawn.ref()));
    network.run(SECOND);
    assertThat(node.transfer().state().missing()).isOne();

    node.files().live.clear();
    node.transfer().changed(List.of());
    network.run(SECOND);
    assertThat(node.transfer().state().missing()).isZero();
  }

  @Test
  void low_disk_pauses_fetching_with_a_warning() {
    node.files().diskLow = true;
    network.connect(node, origin);
    LiveFile file = network.upload(origin, pieces(2));
    network.run(10 * SECOND);
    int reads = origin.files().reads;

    network.run(10 * MINUTE);
    assertThat(origin.files().reads).isEqualTo(reads);
    assertThat(node.transfer().warnings())
        .extracting(Warning::code)
        .containsExactly(Warning.Code.FILES_PAUSED);

    node.files().diskLow = false;
    network.awaitFile(node, file, 10 * SECOND);
    assertThat(node.transfer().warnings()).isEmpty();
  }

  @Test
  void tiny_files_pay_for_their_inodes_in_the_limit_of_bytes() {
    Node limited = network.start(1);
    network.connect(limited, origin);
    network.run(SECOND);
    List<LiveFile> files = Stream.generate(() -> network.upload(origin, 2)).limit(70).toList();
    network.run(MINUTE);

    assertThat(limited.transfer().state().missing()).isPositive();
    network.run(90 * MINUTE);
    assertThat(files).allMatch(limited.files()::hasAll);
  }

  @Test
  void limit_of_bytes_slows_new_files_but_not_those_that_a_new_node_fetches() {
    LiveFile old = network.upload(origin, pieces(6));
    network.run(SECOND);
    Node limited = network.start(1);
    network.connect(limited, origin);
    network.awaitFile(limited, old, 5 * SECOND);

    network.awaitFile(limited, network.upload(origin, pieces(3)), 5 * SECOND);
    LiveFile recent = network.upload(origin, 100);
    network.run(MINUTE);

    assertThat(limited.files().hasAll(recent)).isFalse();
    network.awaitFile(limited, recent, 3 * MINUTE);
  }
}
