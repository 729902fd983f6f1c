package dev.parley.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.RecordSigner;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.sync.Range;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A peer brings an open node more than its limit, which is 1 KiB a second after 600 KiB here.
@Tag("slow")
class PeerFloodAttackTest {

  private static final String TEXT = "x".repeat(10 << 10);
  private static final int FLOOD = 80;

  private PeerNetwork network;
  private Peer flooder;
  private Peer node;

  @BeforeEach
  void start(@TempDir Path directory) {
    network = new PeerNetwork(directory, 1);
    flooder = network.start();
    node = network.withLimit(1).start();
  }

  @AfterEach
  void close() {
    network.close();
  }

  private List<Message> flood(Peer at) {
    return IntStream.range(0, FLOOD)
        .mapToObj(i -> at.author(i).message(at.author(0).address(), TEXT, network.nowMs()))
        .toList();
  }

  private long stored() {
    SyncQuery.Digests all = new SyncQuery.Digests(Domain.MESSAGES, List.of(Range.ALL));
    return node.<SyncResponse.Digests>answer(all).digests().getFirst().count();
  }

  @Test
  void a_flood_by_gossip_is_slowed_down_and_arrives_in_the_end() {
    network.connect(flooder.host(), node.host());
    network.run(3_000);

    for (Message message : flood(flooder)) {
      flooder.write(message);
      network.run(20);
    }

    assertThat(stored()).isBetween(55L, 65L);
    network.run(300_000);
    assertThat(stored()).isEqualTo(FLOOD);
  }

  @Test
  void a_flood_by_sync_is_slowed_down_and_other_peers_are_not() {
    flooder.hold(flood(flooder).stream().map(RecordSigner::stamped).toList());
    network.run(20_000);
    network.connect(flooder.host(), node.host());
    network.run(60_000);
    long before = stored();
    flooder.hold(flood(flooder).stream().map(RecordSigner::stamped).toList());
    network.run(60_000);
    assertThat(stored()).isLessThan(before + 10);

    Peer honest = network.start();
    network.connect(honest.host(), node.host());
    network.run(3_000);
    Message message =
        honest.author(1).message(honest.author(2).address(), "hello", network.nowMs());
    honest.write(message);
    network.run(1_000);

    assertThat(node.records(Domain.MESSAGES)).extracting(SignedRecord::key).contains(message.key());
  }

  @Test
  void a_new_node_catches_up_with_a_peer_of_its_choice_at_full_speed() {
    flooder.hold(flood(flooder).stream().map(RecordSigner::stamped).toList());
    network.run(20_000);

    network.connect(node.host(), flooder.host());

    network.cluster().until("all has arrived", 5_000, () -> stored() == FLOOD);
    assertThat(node.verifier().debtMillis(flooder.name().toString())).isZero();
  }
}
