package dev.parley.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.MembersPage;
import dev.parley.node.bus.MessageRange;
import dev.parley.node.bus.MessagesPage;
import dev.parley.node.bus.Query;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Admins on both sides of a partition undo each other's work, and one node helps them to cheat.
class MutualRemovalAttackTest {

  private static final int HOSTILE = 2;

  @TempDir Path directory;

  private PeerNetwork network;
  private RecordSigner alice;
  private RecordSigner bob;
  private RecordSigner carol;
  private RecordSigner dave;
  private RecordSigner eve;
  private Hash group;
  private MemberOp last;

  @BeforeEach
  void found() {
    network = new PeerNetwork(directory, 1).start(3).connectAll().run(5_000);
    alice = network.peer(0).author(1);
    bob = network.peer(0).author(2);
    carol = network.peer(1).author(3);
    dave = network.peer(1).author(4);
    eve = network.peer(1).author(5);
    group = alice.group();
    last = alice.create("tea", network.nowMs());
    network.peer(0).write(last);
    for (RecordSigner one : List.of(bob, carol)) {
      last = alice.add(group, one.address(), Role.ADMIN, network.nowMs(), last);
      network.peer(0).write(last);
    }
    last = alice.add(group, dave.address(), Role.MEMBER, network.nowMs(), last);
    network.peer(0).write(last);
    network.run(5_000);
  }

  @AfterEach
  void close() {
    network.close();
  }

  @Test
  void after_a_partition_all_nodes_agree_on_the_members() {
    String first = network.cluster().node(0).ip();
    network
        .cluster()
        .network()
        .partition(
            List.of(first),
            List.of(network.cluster().node(1).ip(), network.cluster().node(HOSTILE).ip()));
    network.peer(0).write(bob.remove(group, carol.address(), network.nowMs(), last));
    network.peer(0).write(says(bob, "she is out"));
    network.peer(0).write(bob.remove(group, dave.address(), network.nowMs(), last));
    network.peer(1).write(alice.add(group, dave.address(), Role.MEMBER, network.nowMs(), last));
    MemberOp revenge = carol.remove(group, bob.address(), network.nowMs(), last);
    MemberOp byCarol = carol.add(group, eve.address(), Role.MEMBER, network.nowMs(), last);
    network.peer(1).write(byCarol);
    network.peer(1).write(says(eve, "I am in"));
    network.peer(1).write(says(dave, "what is going on?"));
    network.run(20_000);
    assertThat(members(0)).containsExactlyInAnyOrder(addresses(alice, bob));
    assertThat(members(1)).containsExactlyInAnyOrder(addresses(alice, bob, carol, dave, eve));

    // The hostile node stamps what it has seen otherwise, and signs what it likes.
    Peer hostile = network.peer(HOSTILE);
    hostile.hold(
        List.of(
            RecordSigner.stamped(revenge),
            RecordSigner.stamped(byCarol).withHlc(byCarol.signed().originTs() - 30_000 << 16),
            RecordSigner.stamped(
                carol.add(group, eve.address(), Role.ADMIN, network.nowMs() - 60_000, last))));
    network.cluster().network().heal();
    network.run(120_000);

    for (int node = 0; node < 3; node++) {
      assertThat(members(node)).containsExactlyInAnyOrder(addresses(alice, bob, dave));
      assertThat(texts(node)).contains("she is out", "what is going on?").doesNotContain("I am in");
      assertThat(network.peer(node).export(Domain.MEMBERS))
          .isEqualTo(network.peer(0).export(Domain.MEMBERS));
    }
  }

  private Message says(RecordSigner author, String text) {
    return author.sign(
        network.nowMs(),
        signed -> Message.group(group, ChatKind.GROUP, 0, text, Bytes.EMPTY, signed));
  }

  private static Address[] addresses(RecordSigner... authors) {
    return List.of(authors).stream().map(RecordSigner::address).toArray(Address[]::new);
  }

  private List<Address> members(int node) {
    Query.Members query = new Query.Members(alice.address(), group, 10, null);
    return network.peer(node).<MembersPage>answer(query).members().stream()
        .map(MembersPage.Member::address)
        .toList();
  }

  private List<String> texts(int node) {
    Query.Messages query =
        new Query.Messages(alice.address(), group, null, MessageRange.latest(50));
    return network.peer(node).<MessagesPage>answer(query).messages().stream()
        .map(Message::text)
        .toList();
  }
}
