package dev.parley.node.replication.confirm;

import static dev.parley.node.bus.confirm.ConfirmResult.ALONE;
import static dev.parley.node.bus.confirm.ConfirmResult.OVERLOADED;
import static dev.parley.node.bus.confirm.ConfirmResult.REFUSED;
import static dev.parley.node.bus.confirm.ConfirmResult.REPLICATED;
import static dev.parley.node.bus.confirm.ConfirmResult.TIMEOUT;
import static dev.parley.node.replication.confirm.Siblings.ROUND_TRIP_MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Stream;
import dev.parley.node.RecordSigner;
import dev.parley.node.bus.confirm.ConfirmRequest;
import dev.parley.node.bus.confirm.ConfirmResult;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.node.replication.confirm.Siblings.Timed;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// All times are virtual, and so exact.
@Tag("slow")
class ConfirmerTest {

  private static final Timed IN_ONE_ROUND_TRIP = new Timed(REPLICATED, ROUND_TRIP_MS);

  private PeerNetwork network;
  private Siblings siblings;

  @BeforeEach
  void start(@TempDir Path directory) {
    network = new PeerNetwork(directory, 1);
    siblings = new Siblings(network);
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private Timed confirmOne() {
    return siblings.confirm(siblings.message("hello"));
  }

  private List<Stream> streamsTo(Peer peer) {
    return siblings.origin.host().connection(peer.host().peerId()).streams().stream()
        .filter(stream -> stream.protocol().equals(ConfirmProtocol.ID))
        .toList();
  }

  @Test
  void each_record_takes_one_round_trip_on_the_same_stream() {
    Peer sibling = siblings.add();
    Message first = siblings.message("first");

    assertThat(siblings.confirm(first)).isEqualTo(IN_ONE_ROUND_TRIP);
    assertThat(sibling.export(Domain.MESSAGES))
        .containsExactly(Bytes.of(RecordCodec.encode(first)));
    List<Stream> streams = streamsTo(sibling);
    assertThat(confirmOne()).isEqualTo(IN_ONE_ROUND_TRIP);
    assertThat(streamsTo(sibling)).hasSize(1).isEqualTo(streams);
  }

  @Test
  void a_record_after_a_long_pause_takes_one_round_trip_too() {
    Peer sibling = siblings.add();
    confirmOne();
    network.run(90_000);

    assertThat(streamsTo(sibling)).isEmpty();
    assertThat(confirmOne()).isEqualTo(IN_ONE_ROUND_TRIP);
  }

  @Test
  void the_confirmation_waits_for_the_siblings_commit() {
    siblings.add(300);

    assertThat(confirmOne()).isEqualTo(new Timed(REPLICATED, ROUND_TRIP_MS + 300));
  }

  @Test
  void a_record_that_the_sibling_has_already_is_confirmed() {
    Message message = siblings.message("again");
    siblings.add().hold(List.of(message));

    assertThat(siblings.confirm(message)).isEqualTo(IN_ONE_ROUND_TRIP);
  }

  @Test
  void a_lone_node_answers_at_once() {
    assertThat(confirmOne()).isEqualTo(new Timed(ALONE, 0));
  }

  @Test
  void a_frozen_and_a_slow_sibling_delay_nothing_while_a_third_is_alive() {
    Peer frozen = siblings.add();
    siblings.add(900);
    siblings.add();
    siblings.freeze(frozen);

    for (int i = 0; i < 50; i++) {
      assertThat(confirmOne()).isEqualTo(IN_ONE_ROUND_TRIP);
    }
  }

  @Test
  void the_only_sibling_is_waited_for_once_and_is_used_again_when_it_answers() {
    siblings.freeze(siblings.add());

    assertThat(confirmOne()).isEqualTo(new Timed(TIMEOUT, ConfirmRequest.TIMEOUT_MILLIS));
    assertThat(confirmOne()).isEqualTo(new Timed(ALONE, 0));
    network.cluster().network().heal();
    network.run(10_000);
    assertThat(confirmOne()).isEqualTo(IN_ONE_ROUND_TRIP);
  }

  @Test
  void a_connection_that_closes_ends_the_wait() {
    Peer sibling = siblings.add(900);
    sibling.host().loop().schedule(100, () -> sibling.host().close());

    Timed answer = confirmOne();

    assertThat(answer.result()).isEqualTo(REFUSED);
    assertThat(answer.millis()).isLessThan(200);
  }

  @Test
  void records_share_requests_under_load() {
    Peer sibling = siblings.add(100);
    List<Future<ConfirmResult>> results = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      results.add(siblings.ask(siblings.message("load")));
      network.run(1);
    }

    assertThat(network.cluster().await(Future.all(results)).list()).containsOnly(REPLICATED);
    assertThat(sibling.records(Domain.MESSAGES)).hasSize(300);
    assertThat(siblings.batches).hasSizeLessThan(60);
  }

  @Test
  void the_longest_records_are_confirmed_and_their_memory_is_bounded() {
    siblings.add();
    Message longest =
        RecordSigner.stamped(
            siblings
                .origin
                .author(1)
                .sign(
                    network.nowMs(),
                    signed ->
                        Message.dialog(
                            signed.author(),
                            0,
                            "x".repeat(Limits.TEXT_BYTES),
                            Bytes.of(new byte[Limits.CONTROL_BYTES]),
                            signed)));
    List<Future<ConfirmResult>> results = new ArrayList<>();
    for (int i = 0; i <= Confirmer.MAX_WAITING_BYTES / longest.contentBytes(); i++) {
      results.add(siblings.ask(longest));
    }

    assertThat(results.getLast().result()).isEqualTo(OVERLOADED);
    assertThat(network.cluster().await(results.getFirst())).isEqualTo(REPLICATED);
    network.run(10_000);
    assertThat(confirmOne()).isEqualTo(IN_ONE_ROUND_TRIP);
  }

  @Test
  void a_sibling_whose_clock_is_too_slow_refuses() {
    siblings.add().setClock(-60_000);

    assertThat(confirmOne()).isEqualTo(new Timed(REFUSED, ROUND_TRIP_MS));
  }

  @Test
  void a_groups_message_and_op_are_confirmed_only_when_the_sibling_has_the_ops_before_them() {
    Peer sibling = siblings.add();
    RecordSigner admin = siblings.origin.author(1);
    long now = network.nowMs();
    MemberOp create = RecordSigner.stamped(admin.create("Lunch", now));
    MemberOp add =
        RecordSigner.stamped(
            admin.add(
                admin.group(), siblings.origin.author(2).address(), Role.MEMBER, now + 1, create));
    Message message =
        RecordSigner.stamped(
            admin.sign(
                now + 2,
                signed ->
                    Message.group(admin.group(), ChatKind.GROUP, 0, "noon?", Bytes.EMPTY, signed)));

    assertThat(siblings.confirm(message).result()).isEqualTo(TIMEOUT);
    assertThat(siblings.confirm(add).result()).isEqualTo(TIMEOUT);
    Future<ConfirmResult> waiting = siblings.ask(message);
    network.run(300);
    sibling.hold(List.of(create));
    assertThat(network.cluster().await(waiting)).isEqualTo(REPLICATED);
    assertThat(siblings.confirm(add)).isEqualTo(IN_ONE_ROUND_TRIP);
  }

  @Test
  void gossip_still_passes_on_a_record_that_was_confirmed_first() {
    Peer sibling = siblings.add();
    Peer behind = network.start();
    network.connect(sibling.host(), behind.host());
    network.run(5_000);
    Message message = siblings.message("onwards");
    siblings.confirm(message);
    long checks = sibling.verifier().signatureChecks();

    siblings.origin.peers().gossip().committed(List.of(message));
    network.run(4 * ROUND_TRIP_MS);

    assertThat(behind.records(Domain.MESSAGES)).hasSize(1);
    assertThat(sibling.verifier().signatureChecks()).isEqualTo(checks);
  }
}
