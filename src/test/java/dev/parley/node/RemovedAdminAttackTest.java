package dev.parley.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.MembersPage;
import dev.parley.node.bus.Query;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An admin who was removed and wants to come back, with the help of a node of its own.
@Tag("slow")
class RemovedAdminAttackTest {

  private static final int NODES = 3;

  @TempDir Path directory;

  private PeerNetwork network;
  private Peer honest;
  private Peer accomplice;
  private RecordSigner alice;
  private RecordSigner bob;
  private RecordSigner mallory;
  private MemberOp appointment;
  private MemberOp removal;

  @BeforeEach
  void start() {
    network = new PeerNetwork(directory, 1).start(NODES).connectAll().run(5_000);
    honest = network.peer(0);
    accomplice = network.peer(1);
    alice = honest.author(1);
    bob = honest.author(2);
    mallory = accomplice.author(666);
    MemberOp create = written(alice.create("a group", network.nowMs()));
    MemberOp admin = written(add(alice, bob, create));
    appointment = written(add(alice, mallory, admin));
    assertThat(members())
        .containsExactlyInAnyOrder(alice.address(), bob.address(), mallory.address());
    removal = written(remove(alice, mallory, appointment));
    assertThat(members()).containsExactlyInAnyOrder(alice.address(), bob.address());
  }

  @AfterEach
  void close() {
    network.close();
  }

  @Test
  void a_removed_admin_cannot_add_themselves_again() {
    spread(add(mallory, mallory, removal));
    assertNothingChanged();
  }

  @Test
  void ignoring_the_removal_has_no_effect() {
    RecordSigner friend = accomplice.author(667);
    MemberOp friendly = add(mallory, friend, appointment);
    spread(friendly, remove(mallory, bob, appointment), add(friend, mallory, friendly));
    assertNothingChanged();
  }

  @Test
  void backdated_add_grants_no_membership() {
    long before = network.nowMs() - 1_500;
    RecordSigner friend = accomplice.author(667);
    spread(mallory.add(alice.group(), friend.address(), Role.ADMIN, before, appointment));
    assertNothingChanged();
  }

  @Test
  void leaving_after_the_removal_changes_nothing() {
    MemberOp add = add(mallory, accomplice.author(667), appointment);
    spread(add, remove(mallory, mallory, add));
    assertNothingChanged();
  }

  @Test
  void referring_to_unauthorized_ops_does_not_make_them_valid() {
    MemberOp add = add(mallory, accomplice.author(667), appointment);
    spread(add);
    spread(bob.add(alice.group(), bob.address(), Role.ADMIN, network.nowMs(), add, removal));
    assertNothingChanged();
  }

  @Test
  void a_restamped_removal_does_not_restore_the_member() {
    long ts = removal.signed().originTs();
    accomplice.hold(List.of(removal.withHlc(ts - 30_000 << 16)));
    network.run(60_000);
    assertNothingChanged();
  }

  private MemberOp add(RecordSigner admin, RecordSigner target, MemberOp... prev) {
    return admin.add(alice.group(), target.address(), Role.ADMIN, network.nowMs(), prev);
  }

  private MemberOp remove(RecordSigner admin, RecordSigner target, MemberOp... prev) {
    return admin.remove(alice.group(), target.address(), network.nowMs(), prev);
  }

  private MemberOp written(MemberOp op) {
    honest.write(op);
    network.run(1_000);
    return op;
  }

  /// Past the checks that an honest node makes of a client's request.
  private void spread(MemberOp... ops) {
    accomplice.hold(List.of(ops).stream().map(RecordSigner::stamped).toList());
    network.run(60_000);
  }

  private List<Address> members() {
    return members(2);
  }

  private List<Address> members(int node) {
    Query.Members query = new Query.Members(alice.address(), alice.group(), 10, null);
    return network.peer(node).<MembersPage>answer(query).members().stream()
        .map(MembersPage.Member::address)
        .toList();
  }

  private void assertNothingChanged() {
    for (int node = 0; node < NODES; node++) {
      assertThat(members(node)).containsExactlyInAnyOrder(alice.address(), bob.address());
      assertThat(network.peer(node).export(Domain.MEMBERS))
          .isEqualTo(honest.export(Domain.MEMBERS));
    }
  }
}
