package dev.parley.node.replication.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.peers.SimulatedPeers;
import dev.parley.node.replication.roster.RosterNetwork.Node;
import dev.parley.node.replication.verification.PeerBytes;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.NodeIdentity;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PrivatePeersTest {

  private static final long HOUR = 3_600_000;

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

  @Test
  void nodes_find_each_other_by_their_identities_and_gossip() {
    Node second = network.joinNode(first, network.key(), HOUR);
    network.untilEqual(first, second);
    Node third = network.joinNode(second, network.key(), HOUR);
    network.untilEqual(first, second, third);
    network.cluster.run(3_000);

    Message message = third.write(third.message(network.root, "hello"));

    network.cluster.until("gossip has brought it", 1_000, () -> first.has(message));
    Identity identity = first.store.answer(new Query.IdentityOf(third.address())).identity();
    assertThat(Signatures.nodeOf(identity)).isEqualTo(third.name());
    assertThat(NodeIdentity.decode(identity.blob()))
        .isEqualTo(
            new NodeIdentity(
                "node 2", null, List.of(third.machine.address().withoutPeer().toString())));
  }

  @Test
  void an_identity_that_has_not_changed_is_not_published_again() {
    network.cluster.run(2_000);
    List<Bytes> before = first.roots();

    first.switchOff();
    first.boot();
    network.cluster.run(10_000);

    assertThat(first.roots()).isEqualTo(before);
  }

  @Test
  void a_refused_peer_is_served_once_it_is_added() {
    Node second = network.node(first).boot();
    network.cluster.run(5_000);
    assertThat(second.received).isEmpty();
    assertThatDialFails(second, first, "its roster does not have this node");

    first.byRoot(OpType.ADD, second.address(), Role.NODE);

    network.cluster.await(second.host().connect(first.machine.address()));
    network.untilEqual(first, second);
  }

  @Test
  void a_node_that_was_off_while_all_nodes_and_admins_changed_comes_back() {
    Node sleeper = network.addNode(first);
    network.untilEqual(first, sleeper);
    sleeper.switchOff();
    SigningKey admin = network.key();
    first.byRoot(OpType.ADD, admin.address(), Role.ADMIN);
    // Far more than a guest may send unless it makes progress.
    addPeopleByLink(admin, 1_200);
    Node successor = network.node(first);
    first.by(admin, OpType.ADD, successor.address(), Role.NODE);
    network.untilEqual(first, successor.boot());
    successor.by(admin, OpType.REMOVE, first.address(), Role.NODE);
    first.switchOff();

    network.untilEqual(successor, sleeper.boot());

    assertThat(sleeper.rosterStatus(first.address())).isEqualTo(RosterStatus.FORMER);
  }

  /// Joins, and the chain of configures by which an admin names them.
  private void addPeopleByLink(SigningKey admin, int people) {
    SigningKey link = network.key();
    MemberOp add = first.by(admin, OpType.ADD, link.address(), Role.INVITATION);
    for (int done = 0; done < people; done += 15) {
      MemberOp[] joins = new MemberOp[15];
      Arrays.setAll(joins, _ -> first.join(link, add, network.key().address(), Role.MEMBER));
      first.by(admin, OpType.CONFIGURE, admin.address(), Role.MEMBER, joins);
    }
  }

  @Test
  void a_node_that_missed_a_join_takes_it_while_the_link_is_live() {
    Node sleeper = network.addNode(first);
    network.untilEqual(first, sleeper);
    sleeper.switchOff();
    Node successor = network.joinNode(first, network.key(), HOUR);
    network.untilEqual(first, successor);
    first.switchOff();

    network.untilEqual(successor, sleeper.boot());
  }

  @Test
  void a_node_that_missed_a_join_by_an_expired_link_takes_it_once_an_admin_has_named_it() {
    Node sleeper = network.addNode(first);
    network.untilEqual(first, sleeper);
    sleeper.switchOff();
    SigningKey link = network.key();
    Node successor = network.joinNode(first, link, 1_000);
    network.untilEqual(first, successor);
    first.switchOff();
    network.cluster.run(1_000);
    sleeper.boot();
    assertThatDialFails(successor, sleeper, "its roster does not have this node");

    successor.byRoot(OpType.REMOVE, link.address(), Role.INVITATION, successor.addOf(successor));

    network.untilEqual(successor, sleeper);
  }

  @Test
  void a_removed_node_is_cut_off_at_once_and_learns_only_its_removal() {
    Node removed = network.addNode(first);
    network.untilEqual(first, removed);

    MemberOp removal = first.byRoot(OpType.REMOVE, removed.address(), Role.NODE);
    network.cluster.run(1);
    assertThat(first.sees(removed)).isFalse();
    MemberOp later = first.byRoot(OpType.ADD, network.key().address(), Role.MEMBER);
    MemberOp again =
        first.write(
            stamped(
                first.op(
                    network.root,
                    OpType.REMOVE,
                    removed.address(),
                    Role.NODE,
                    Terms.NONE,
                    first.heads())),
            Source.REPLICA);
    Message message = first.write(first.message(network.root, "secret"));

    network.until("it knows", removed.gate::isRemoved);
    network.cluster.run(60_000);
    assertThat(removed.has(removal)).isTrue();
    assertThat(Stream.of(later, again, message)).noneMatch(removed::has);
  }

  private MemberOp stamped(MemberOp op) {
    return op.withHlc(Hlc.of(first.nowMs() + 1_000, 0));
  }

  /// Returns what signs, at any node, the root key's op that makes this removal void.
  private Function<Node, MemberOp> removeByAnAdmin(Node removed) {
    SigningKey admin = network.key();
    first.byRoot(OpType.ADD, admin.address(), Role.ADMIN);
    network.untilEqual(first, removed);
    List<Hash> before = first.heads();
    first.by(admin, OpType.REMOVE, removed.address(), Role.NODE);
    network.until("it knows", removed.gate::isRemoved);
    network.cluster.run(90_000);
    return at ->
        at.op(network.root, OpType.REMOVE, admin.address(), Role.MEMBER, Terms.NONE, before);
  }

  @Test
  void a_removed_node_dials_once_an_hour_and_comes_back_when_its_removal_becomes_unauthorized() {
    Node removed = network.addNode(first);
    Function<Node, MemberOp> undo = removeByAnAdmin(removed);

    long dials = removed.host().stats().dialsFailed();
    network.cluster.run(HOUR - 120_000);
    assertThat(removed.host().stats().dialsFailed()).isEqualTo(dials);
    network.cluster.run(60_000);
    assertThat(removed.host().stats().dialsFailed()).isGreaterThan(dials);

    first.write(undo.apply(first), Source.UNDO);

    network.untilEqual(first, removed);
    assertThat(removed.gate.isRemoved()).isFalse();
  }

  @Test
  void a_readmitted_node_behind_nat_returns_after_a_restart_although_its_first_dial_fails() {
    Node removed = network.addNode(first);
    network.cluster.network().shelter(removed.machine.ip());
    network.untilEqual(first, removed);
    first.byRoot(OpType.REMOVE, removed.address(), Role.NODE);
    network.until("it knows", removed.gate::isRemoved);
    removed.switchOff();
    first.byRoot(OpType.ADD, removed.address(), Role.NODE);
    first.switchOff();

    removed.boot();
    network.cluster.run(15_000);
    first.boot();

    network.untilEqual(first, removed);
    assertThat(removed.gate.isRemoved()).isFalse();
  }

  @Test
  void an_undo_that_only_the_removed_node_has_brings_it_back() {
    Node removed = network.addNode(first);
    Function<Node, MemberOp> undo = removeByAnAdmin(removed);

    removed.write(undo.apply(removed), Source.UNDO);

    network.untilEqual(first, removed);
  }

  @Test
  void the_roster_arrives_before_older_ops_of_other_groups() {
    Node second = network.addNode(first);
    network.untilEqual(first, second);
    second.switchOff();
    for (int i = 0; i < 50; i++) {
      first.write(
          first.sign(
              network.key(),
              signed -> MemberOp.create(ChatKind.GROUP, Bytes.of(new byte[16]), "", signed)));
    }
    network.cluster.run(20_000);
    MemberOp change = first.byRoot(OpType.ADD, network.key().address(), Role.MEMBER);
    network.cluster.run(20_000);
    second.received.clear();

    network.untilEqual(first, second.boot());

    assertThat(second.received.getFirst().key()).isEqualTo(change.key());
  }

  @Test
  void a_session_ends_when_the_roster_of_the_peer_shows_that_it_is_removed() {
    Node removed = network.addNode(first);
    network.untilEqual(first, removed);
    first.switchOff();
    Message message = first.write(first.message(network.root, "secret"));
    removed.byRoot(OpType.REMOVE, removed.address(), Role.NODE);
    network.cluster.run(60_000);

    first.boot();
    network.until(
        "the first node knows", () -> first.rosterStatus(removed.address()) == RosterStatus.FORMER);
    network.cluster.run(30_000);

    assertThat(first.sees(removed)).isFalse();
    assertThat(removed.has(message)).isFalse();
  }

  @Test
  void nodes_of_different_networks_exchange_nothing_even_if_the_roster_has_the_key() {
    Node other = network.node(first);
    other.network = Hash.of(new byte[Hash.LENGTH]);
    first.byRoot(OpType.ADD, other.address(), Role.NODE);
    other.boot();

    assertThatDialFails(first, other, "it belongs to another private network");
    assertThatDialFails(other, first, "it belongs to another private network");
    assertThat(other.received).isEmpty();
  }

  @Test
  void an_open_node_gets_nothing_even_if_the_roster_has_its_key() {
    Node open = network.node();
    first.byRoot(OpType.ADD, open.address(), Role.NODE);
    RecordVerifier verifier =
        new RecordVerifier(open, new Signatures(Secp256k1.load()), WorkerPool.INLINE);
    SimulatedPeers.prepare(
            open.host(), verifier, GossipOptions.ANONYMOUS, SimulatedPeers.TICK_MILLIS)
        .sync()
        .start();

    assertThatDialFails(first, open, "it is not a node of a private network");
    network.cluster.await(open.host().connect(first.machine.address()));
    network.cluster.run(30_000);

    assertThat(open.received).isEmpty();
    assertThat(open.sees(first)).isFalse();
  }

  @Test
  void an_admin_sees_which_node_brings_the_records_of_strangers() {
    Node hostile = network.addNode(first);
    network.untilEqual(first, hostile);
    network.cluster.run(3_000);
    PeerBytes.Total before = first.verifier.peerBytes().lastDay().get(hostile.name().toString());

    hostile.write(hostile.message(network.root, "m".repeat(10_000)));
    hostile.write(hostile.message(network.key(), "by gossip".repeat(2_000)));
    hostile.store.apply(
        List.of(hostile.message(network.key(), "by sync  ".repeat(2_000))), Source.LOCAL);
    network.untilEqual(first, hostile);
    network.cluster.run(2_000);

    NetworkState.Contact contact =
        first
            .peers
            .state(NetworkState.Discovery.NONE, NetworkState.Files.NONE)
            .contacts()
            .getFirst();
    assertThat(contact.bytes() - before.bytes()).isBetween(46_000L, 47_500L);
    assertThat(contact.strangerBytes()).isBetween(36_000L, 37_000L);
  }

  private void assertThatDialFails(Node from, Node to, String reason) {
    Future<Connection> dial = from.host().connect(to.machine.address());
    network.until("the dial ends", dial::isComplete);
    assertThat(dial.cause()).hasMessageContaining(reason);
  }
}
