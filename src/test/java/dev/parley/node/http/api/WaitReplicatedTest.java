package dev.parley.node.http.api;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.confirm.ConfirmRequest;
import dev.parley.node.bus.confirm.ConfirmResult;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Handler;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What HTTP answers with `wait=replicated`. The test plays the peer-to-peer side.
class WaitReplicatedTest {

  private static final Bytes NONCE = Bytes.of(new byte[Limits.NONCE_BYTES]);
  private static final ChatKind GROUP = ChatKind.GROUP;

  private static HttpTestNode node;

  private final HttpTestUser alice = new HttpTestUser(node);
  private final Address bob = new HttpTestUser(node).address();
  private final Hash group = Ids.groupChat(alice.address(), GROUP, NONCE);
  private final List<SignedRecord> asked = new CopyOnWriteArrayList<>();
  private volatile Predicate<SignedRecord> confirms = _ -> true;
  private MessageConsumer<ConfirmRequest> peers;

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = HttpTestNode.withStore(directory);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void connect() {
    alice.wait = "replicated";
    peers = node.vertx().eventBus().consumer(Addresses.of(node.id).confirm());
    peers.handler(request -> {
      List<SignedRecord> records = request.body().records();
      asked.addAll(records);
      request.reply(new ConfirmRequest.Answer(records.stream().map(this::result).toList()));
    });
  }

  @AfterEach
  void disconnect() {
    node.later.set(Duration.ZERO);
    await(peers.unregister());
  }

  private ConfirmResult result(SignedRecord record) {
    return confirms.test(record) ? ConfirmResult.REPLICATED : ConfirmResult.TIMEOUT;
  }

  private static String answer(Reply reply) {
    return reply.status() + " " + reply.json().getString("status");
  }

  private static String answers(Reply reply) {
    return reply.status()
        + " "
        + reply.json().getJsonArray("results").stream()
            .map(result -> ((JsonObject) result).getString("status"))
            .toList();
  }

  @Test
  void every_kind_of_write_gets_201_only_with_a_confirmation() {
    alice.ops(group, alice.create(group, NONCE, GROUP, "Lunch"));
    List<Supplier<Reply>> writes =
        List.of(
            () -> alice.send(bob, "hello"),
            () -> alice.control(bob, 7, new byte[1]),
            () -> alice.sendTo(group, GROUP, "hello"),
            () -> alice.mark(bob, alice.ts),
            () -> alice.markGroup(group, alice.ts),
            () -> alice.announce(bob, Ids.dmChat(bob, alice.address()), 1_000),
            () -> alice.announce(group, GROUP, group, 1_000),
            () -> alice.publish(new byte[] {1}));

    for (Supplier<Reply> write : writes) {
      confirms = _ -> false;
      assertThat(answer(write.get())).isEqualTo("202 committed");
      confirms = _ -> true;
      assertThat(answer(write.get())).isEqualTo("201 replicated");
    }
    assertThat(answer(alice.leave(group, GROUP))).isEqualTo("201 replicated");
    assertThat(asked).hasSize(2 + 2 * writes.size()).allMatch(record -> record.hlc() > 0);
    assertThat(node.meters.scrape())
        .contains("parley_replication_records_total{outcome=\"timeout\"}");
  }

  @Test
  void a_repeat_asks_again_with_the_stored_copy_also_when_its_signature_is_old() {
    long ts = alice.ts;
    confirms = _ -> false;
    Reply first = alice.send(bob, "once");
    alice.ts = ts;
    assertThat(answer(alice.send(bob, "once"))).isEqualTo("202 committed");

    confirms = _ -> true;
    node.later.set(Duration.ofMinutes(5));
    alice.ts = ts;
    Reply last = alice.send(bob, "once");

    assertThat(answer(last)).isEqualTo("201 replicated");
    assertThat(last.json().getString("hlc")).isEqualTo(first.json().getString("hlc"));
    assertThat(asked)
        .map(RecordCodec::encode)
        .hasSize(3)
        .containsOnly(RecordCodec.encode(asked.getFirst()));
    assertThat(Long.toString(asked.getFirst().hlc())).isEqualTo(first.json().getString("hlc"));
  }

  @Test
  void the_sibling_is_asked_during_the_local_commit_and_the_answer_waits_for_both() {
    CompletableFuture<Runnable> commit = new CompletableFuture<>();
    Handler<DeliveryContext<Object>> slowDisk =
        delivery -> {
          if (delivery.message().body() instanceof Submission write && write.untilDurable()) {
            commit.complete(delivery::next);
          } else {
            delivery.next();
          }
        };
    node.vertx().eventBus().addOutboundInterceptor(slowDisk);
    try {
      FutureTask<Reply> reply = new FutureTask<>(() -> alice.send(bob, "hello"));
      new Thread(reply).start();
      await().until(() -> commit.isDone() && !asked.isEmpty());
      assertThat(new HttpTestUser(node).send(bob, "passes").status()).isEqualTo(202);
      assertThat(reply).isNotDone();

      commit.join().run();
      assertThat(await(reply).status()).isEqualTo(201);
    } finally {
      node.vertx().eventBus().removeOutboundInterceptor(slowDisk);
    }
  }

  @Test
  void an_older_read_position_is_answered_for_the_newer_one() {
    alice.mark(bob, 20);

    assertThat(answer(alice.mark(bob, 10))).isEqualTo("201 replicated");
    assertThat(asked).map(record -> ((ReadMark) record).position()).containsExactly(20L, 20L);
  }

  @Test
  void a_batch_of_ops_gets_201_only_if_all_stored_ones_are_confirmed() {
    JsonObject create = alice.create(group, NONCE, GROUP, "Lunch");
    JsonObject add = alice.add(group, GROUP, bob, Role.MEMBER);
    confirms = record -> record.equals(asked.getFirst());
    assertThat(answers(alice.ops(group, create, add))).isEqualTo("202 [replicated, committed]");

    confirms = _ -> true;
    assertThat(answers(alice.ops(group, create, add))).isEqualTo("201 [replicated, replicated]");
  }

  @Test
  void a_refused_write_and_one_that_does_not_ask_reach_no_sibling() {
    assertThat(alice.sendTo(group, GROUP, "nowhere").status()).isEqualTo(403);
    alice.wait = "committed";
    assertThat(answer(alice.send(bob, "here"))).isEqualTo("201 committed");

    assertThat(asked).isEmpty();
  }

  @Test
  void a_node_without_a_peer_to_peer_side_answers_202() {
    await(peers.unregister());

    assertThat(answer(alice.send(bob, "hello"))).isEqualTo("202 committed");
  }

  @Test
  void a_peer_to_peer_side_that_hangs_gives_202() {
    peers.handler(_ -> {});

    assertThat(answer(alice.send(bob, "hello"))).isEqualTo("202 committed");
  }
}
