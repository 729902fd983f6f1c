package dev.parley.node.replication.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.MalformedException;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.replication.roster.JoinRequest.Verdict;
import dev.parley.node.replication.roster.RosterNetwork.Node;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A peer that knows the network id, as each former member does, uses the join protocol.
class JoinAttackTest {

  private Host attacker;
  private Connection connection;
  private final List<JoinRequest> shownToAttacker = new ArrayList<>();
  private RosterNetwork network;
  private Node first;

  @BeforeEach
  void found(@TempDir Path directory) {
    network = new RosterNetwork(directory);
    first = network.first;
    attacker = network.stranger();
    Requests.serve(
        attacker,
        JoinContext.PROTOCOL,
        StreamLimits.DEFAULT,
        JoinContext.REQUESTS,
        request -> {
          shownToAttacker.add(JoinRequest.decode(request));
          return Future.succeededFuture(Buffer.buffer());
        });
  }

  @AfterEach
  void close() {
    network.close();
  }

  private Verdict hello(Hash id) {
    attacker.disconnect(first.machine.peerId(), "again");
    connection = network.cluster.await(attacker.connect(first.machine.address()));
    Hash proof = JoinRequest.Hello.proof(id, attacker.peerId(), first.machine.peerId());
    return Verdict.decode(ask(new JoinRequest.Hello(proof, true).encode()).result());
  }

  private Future<Buffer> ask(Buffer request) {
    Future<Buffer> answer =
        Requests.request(
            attacker.loop(), connection, JoinContext.PROTOCOL, request, JoinContext.REQUESTS);
    network.until("the request ends", answer::isComplete);
    return answer;
  }

  private Future<Buffer> show(MemberOp... ops) {
    long hlc = Hlc.of(first.nowMs(), 0);
    return ask(
        new JoinRequest.Ops(Stream.of(ops).map(op -> RecordCodec.encode(op.withHlc(hlc))).toList())
            .encode());
  }

  private Address address() {
    return Signatures.addressOf(NodeId.of(attacker.peerId().bytes()));
  }

  private MemberOp addAttacker(SigningKey author, List<Hash> prev) {
    return first.op(author, OpType.ADD, address(), Role.NODE, Terms.NONE, prev);
  }

  @Test
  void without_the_network_id_nothing_is_answered() {
    assertThat(hello(Hash.of(new byte[Hash.LENGTH]))).isEqualTo(Verdict.OTHER_NETWORK);

    assertThat(ask(new JoinRequest.Has(first.heads()).encode()).failed()).isTrue();
    network.cluster.run(500);
    assertThat(connection.isClosed()).isTrue();
  }

  @Test
  void the_roster_is_not_shown_to_a_stranger_or_to_a_members_key() {
    assertThat(hello(network.id)).isEqualTo(Verdict.NOT_A_NODE);
    assertThat(ask(new JoinRequest.Show(List.of()).encode()).result().length()).isZero();
    first.byRoot(OpType.ADD, address(), Role.MEMBER);
    first.byRoot(OpType.REMOVE, address(), Role.MEMBER);
    first.byRoot(OpType.ADD, address(), Role.MEMBER);
    network.cluster.run(20_000);

    assertThat(hello(network.id)).isEqualTo(Verdict.NOT_A_NODE);
    assertThat(ask(new JoinRequest.Show(List.of()).encode()).result().length()).isZero();

    assertThat(shownToAttacker).isEmpty();
  }

  @Test
  void ops_of_strangers_members_and_former_admins_are_not_even_verified() {
    SigningKey member = network.key();
    SigningKey former = network.key();
    first.byRoot(OpType.ADD, member.address(), Role.MEMBER);
    List<Hash> whileAdmin = List.of(first.byRoot(OpType.ADD, former.address(), Role.ADMIN).key());
    first.byRoot(OpType.REMOVE, former.address(), Role.MEMBER);
    hello(network.id);

    show(
        addAttacker(network.key(), first.heads()),
        addAttacker(member, first.heads()),
        addAttacker(former, whileAdmin));

    assertThat(first.received).isEmpty();
    assertThat(first.verifier.signatureChecks()).isZero();
    assertThat(hello(network.id)).isEqualTo(Verdict.NOT_A_NODE);
  }

  @Test
  void a_forged_op_of_an_admin_drags_no_past_along_and_costs_one_signature() {
    MemberOp junk = addAttacker(network.key(), first.heads());
    MemberOp forged = addAttacker(network.root, List.of(junk.key()));
    Signed signed = forged.signed();
    hello(network.id);

    show(
        junk,
        forged.signed(
            new Signed(
                signed.author(),
                signed.originTs(),
                signed.origin(),
                signed.version(),
                junk.signed().signature(),
                0)));

    network.cluster.run(500);
    assertThat(first.received).isEmpty();
    assertThat(first.verifier.signatureChecks()).isOne();
    assertThat(connection.isClosed()).isTrue();
  }

  @Test
  void junk_beside_a_real_op_of_an_admin_is_not_stored() {
    MemberOp junk = addAttacker(network.key(), first.heads());
    MemberOp real =
        first.op(
            network.root,
            OpType.ADD,
            network.key().address(),
            Role.MEMBER,
            Terms.NONE,
            first.heads());
    hello(network.id);

    show(junk, real);

    assertThat(first.received).extracting(SignedRecord::key).containsExactly(real.key());
  }

  @Test
  void an_admins_op_of_another_group_is_not_stored() {
    hello(network.id);

    show(
        first.sign(
            network.root,
            signed -> MemberOp.create(ChatKind.GROUP, Bytes.of(new byte[16]), "", signed)));

    assertThat(first.received).isEmpty();
  }

  @Test
  void a_link_that_is_expired_used_up_or_for_people_lets_no_node_in() {
    SigningKey expired = network.key();
    SigningKey used = network.key();
    SigningKey forPeople = network.key();
    MemberOp ofExpired = network.linkForNodes(first, expired, 1_000);
    MemberOp ofUsed = network.linkForNodes(first, used, 60_000);
    MemberOp ofPeople = first.byRoot(OpType.ADD, forPeople.address(), Role.INVITATION);
    first.join(used, ofUsed, network.key().address(), Role.NODE);
    List<MemberOp> joins =
        List.of(
            addAttacker(expired, List.of(ofExpired.key())),
            addAttacker(used, List.of(ofUsed.key())),
            addAttacker(forPeople, List.of(ofPeople.key())));
    network.cluster.run(2_000);

    for (MemberOp join : joins) {
      hello(network.id);
      assertThat(show(join).succeeded()).isTrue();
    }

    assertThat(first.received).isEmpty();
  }

  @Test
  void a_removed_node_cannot_come_back_by_a_link_that_is_still_live() {
    SigningKey link = network.key();
    MemberOp add = network.linkForNodes(first, link, 60_000);
    first.byRoot(OpType.ADD, address(), Role.NODE);
    first.byRoot(OpType.REMOVE, address(), Role.NODE);
    hello(network.id);

    show(addAttacker(link, List.of(add.key())));

    assertThat(first.received).isEmpty();
  }

  @Test
  void a_flood_of_requests_ends_the_connection() {
    hello(network.id);

    long answered =
        Stream.generate(() -> ask(new JoinRequest.Has(List.of()).encode()))
            .limit(100)
            .filter(Future::succeeded)
            .count();

    assertThat(answered).isLessThan(24);
    assertThat(connection.isClosed()).isTrue();
  }

  @Test
  void a_flood_of_known_ops_ends_the_connection_after_a_few_hundred_kilobytes() {
    MemberOp[] known = new MemberOp[150];
    Arrays.fill(known, first.addOf(first));
    hello(network.id);

    Stream.generate(() -> show(known)).limit(20).forEach(_ -> {});

    assertThat(connection.isClosed()).isTrue();
    assertThat(first.host().stats().bytesIn()).isBetween(200_000L, 350_000L);
    assertThat(first.verifier.signatureChecks()).isZero();
  }

  @Test
  void a_slow_guest_is_sent_away() {
    hello(network.id);

    for (int second = 0; second < 11; second++) {
      network.cluster.run(1_000);
      ask(new JoinRequest.Has(List.of()).encode());
    }

    assertThat(connection.isClosed()).isTrue();
  }

  @Test
  void any_bytes_are_a_request_or_malformed() {
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      byte[] request = new byte[random.nextInt(70)];
      for (int at = 0; at < request.length; at++) {
        request[at] = (byte) random.nextInt(5);
      }
      try {
        assertThat(JoinRequest.decode(Buffer.buffer(request))).isNotNull();
      } catch (MalformedException expected) {
        assertThat(expected).hasMessageNotContaining("null");
      }
    }
  }
}
