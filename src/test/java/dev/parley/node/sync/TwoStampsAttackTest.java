package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.node.RecordSigner;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One record with several stamps, each of which its origin might have given.
@Tag("slow")
class TwoStampsAttackTest {

  private static final int NODES = 3;
  private static final long MINUTE = 60_000;
  private static final int TICKS_IN_A_MINUTE = 17;

  @TempDir Path directory;

  private PeerNetwork network;
  private RecordSigner alice;
  private RecordSigner bob;

  @BeforeEach
  void start() {
    network = new PeerNetwork(directory, 1).start(NODES);
    alice = network.peer(0).author(1);
    bob = network.peer(0).author(2);
  }

  @AfterEach
  void close() {
    network.close();
  }

  @Test
  void all_replicas_end_with_the_same_copy_whatever_the_order() {
    List<List<SignedRecord>> copies = copies();
    for (List<SignedRecord> ofOne : copies) {
      // A different one is the first, and another the last, on each node.
      for (int node = 0; node < NODES; node++) {
        for (int i = 0; i < ofOne.size(); i++) {
          network.peer(node).hold(List.of(ofOne.get((node + i) % ofOne.size())));
        }
      }
    }
    assertSame();
  }

  @Test
  void replicas_that_got_one_copy_each_agree_on_one() {
    for (List<SignedRecord> ofOne : copies()) {
      for (int node = 0; node < NODES; node++) {
        network.peer(node).hold(List.of(ofOne.get(node)));
      }
    }
    network.run(MINUTE).connectAll().run(MINUTE);
    assertSame();
  }

  @Test
  void a_peer_that_insists_on_a_worse_copy_causes_no_loop() {
    Peer victim = network.peer(0);
    MemoryReplica worse = new MemoryReplica(network.nowMs());
    for (List<SignedRecord> ofOne : copies()) {
      victim.hold(ofOne);
      ofOne.forEach(copy -> {
        if (!victim.export(copy.domain()).contains(encoded(copy))) {
          worse.add(copy);
        }
      });
    }
    network.run(MINUTE);
    Host host = network.stranger();
    Impostor stubborn =
        new Impostor(
            host,
            worse,
            Impostor.Lie.of((_, truth) ->
                truth instanceof SyncResponse.Push ? new SyncResponse.Push(1, 0, 0) : truth));
    network.connect(victim.host(), host);
    network.run(MINUTE);
    assertThat(stubborn.sessions()).hasSizeBetween(5, TICKS_IN_A_MINUTE + 3);
  }

  private static Bytes encoded(SignedRecord record) {
    return Bytes.of(RecordCodec.encode(record));
  }

  private void assertSame() {
    for (Domain domain : Domain.values()) {
      for (int node = 0; node < NODES; node++) {
        assertThat(network.peer(node).export(domain))
            .as("%s of node %d", domain, node)
            .isNotEmpty()
            .isEqualTo(network.peer(0).export(domain));
      }
    }
  }

  /// Three copies each of a record of each domain.
  private List<List<SignedRecord>> copies() {
    long ts = network.nowMs() - 2 * MINUTE;
    Hash chat = Ids.dmChat(alice.address(), bob.address());
    List<List<SignedRecord>> copies = new ArrayList<>();
    copies.add(stamps(alice.message(bob.address(), "hello", ts)));
    MemberOp create = alice.create("a group", ts);
    MemberOp add = alice.add(alice.group(), bob.address(), Role.MEMBER, ts, create);
    copies.add(stamps(create));
    copies.add(stamps(add));
    copies.add(stamps(alice.remove(alice.group(), bob.address(), ts, add)));
    copies.add(stamps(alice.identity("key", ts)));
    copies.add(stamps(alice.read(chat, 7, ts)));
    copies.add(stamps(alice.file(bob.address(), chat, 1_040, ts)));
    return copies;
  }

  private static List<SignedRecord> stamps(SignedRecord record) {
    long ts = record.signed().originTs();
    return List.of(
        record.withHlc(Hlc.of(ts + 1, 0)),
        record.withHlc(Hlc.of(ts - 1, 0)),
        record.withHlc(Hlc.of(ts, 5)));
  }
}
