package dev.parley.node.replication.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.libp2p.sim.SimSwarm;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.peers.SimulatedPeers;
import dev.parley.node.replication.roster.RosterNetwork.Node;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.NodeIdentity;
import dev.parley.protocol.records.OpType;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A peer that is not in the roster tries the protocols of the nodes, and floods of connections.
@Tag("slow")
class StrangerAttackTest {

  private RosterNetwork network;
  private Node first;

  @BeforeEach
  void found(@TempDir Path directory) {
    network = new RosterNetwork(directory);
    first = network.first;
  }

  @AfterEach
  void close() {
    network.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/p2p-mes/sync/2.0.0",
        "/meshsub/1.1.0",
        "/meshsub/1.2.0",
        RosterNetwork.KADEMLIA,
        "/ipfs/id/1.0.0",
        "/ipfs/id/push/1.0.0",
        "/ipfs/ping/1.0.0"
      })
  void a_stranger_gets_no_protocol_of_the_nodes(String protocol) {
    assertThat(first.host().protocols()).contains(protocol);
    Host stranger = network.stranger();
    Connection connection = network.cluster.await(stranger.connect(first.machine.address()));

    Future<?> stream = connection.open(List.of(protocol, "/other"));
    network.until("it is answered", stream::isComplete);

    assertThat(stream.failed()).isTrue();
    assertThat(connection.info()).isNull();
    assertThat(first.host().connections()).isEmpty();
  }

  @Test
  void a_strangers_own_node_neither_copies_nor_adds_a_record_whoever_dials() {
    Node open = network.node();
    RecordVerifier verifier =
        new RecordVerifier(open, new Signatures(Secp256k1.load()), WorkerPool.INLINE);
    open.peers =
        SimulatedPeers.prepare(
            open.host(), verifier, GossipOptions.ANONYMOUS, SimulatedPeers.TICK_MILLIS);
    open.peers.sync().start();

    for (int round = 0; round < 10; round++) {
      if (round % 2 == 0) {
        open.host().connect(first.machine.address());
      } else {
        first.host().connect(open.machine.address());
      }
      for (int second = 0; second < 6; second++) {
        network.cluster.run(1_000);
        open.write(open.message(network.key(), "spam"));
        first.write(first.message(network.root, "secret"));
      }
    }

    assertThat(open.received).isEmpty();
    assertThat(first.received).isEmpty();
    assertThat(first.verifier.signatureChecks()).isZero();
    assertThat(open.host().addressBook().peers()).isSubsetOf(first.machine.peerId());
  }

  @Test
  void a_silent_stranger_is_sent_away() {
    Connection connection =
        network.cluster.await(network.stranger().connect(first.machine.address()));

    network.cluster.run(4_000);

    assertThat(connection.isClosed()).isTrue();
  }

  @Test
  void strangers_hold_few_connections_and_a_node_gets_in_during_their_flood() {
    List<Host> strangers = Stream.generate(network::stranger).limit(100).toList();
    strangers.forEach(
        stranger -> stranger.loop().every(200, () -> stranger.connect(first.machine.address())));
    network.cluster.run(1_000);
    Node second = network.addNode(first);

    network.cluster.until("the node is in", 3_000, () -> first.sees(second));

    assertThat(first.host().connections()).hasSize(1);
    Host last = network.stranger();
    Connection evicted = network.cluster.await(last.connect(first.machine.address()));
    network.cluster.until("newer strangers have replaced it", 1_000, evicted::isClosed);
  }

  @Test
  void a_hostile_node_cannot_make_a_public_node_dial_its_neighbours(@TempDir Path directory) {
    SimSwarm cluster =
        new SimSwarm(2).withAddresses(index -> index == 2 ? "10.0.0.5" : "20.0." + index + ".1");
    try (RosterNetwork aimed = new RosterNetwork(directory, cluster)) {
      Node hostile = aimed.node();
      Host neighbour = aimed.stranger();
      aimed.first.byRoot(OpType.ADD, hostile.address(), Role.NODE);
      Bytes blob = new NodeIdentity("", null, List.of("/ip4/10.0.0.5/tcp/4001")).encode();
      SigningKey key = SigningKey.of(hostile.host().key().secret());
      aimed.first.write(
          hostile.write(hostile.sign(key, signed -> Identity.of(blob, signed))), Source.REPLICA);

      cluster.run(10_000);

      assertThat(neighbour.stats().bytesIn()).isZero();
      assertThat(aimed.first.host().stats().dialsFailed()).isZero();
    }
  }
}
