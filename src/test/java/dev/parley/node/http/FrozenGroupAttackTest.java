package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.operator.OperatorOptions;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An admin floods a group with ops that count, until the node cannot replay it.
@Tag("slow")
class FrozenGroupAttackTest {

  private static final ChatKind GROUP = ChatKind.GROUP;
  private static final int MAX_OPS = 400;

  /// More waiting ops than the writer releases without a replay.
  private static final int FOR_A_REPLAY = 300;

  @TempDir Path directory;

  private final SigningKey operator = SigningKey.random();
  private HttpTestNode node;
  private HttpTestUser alice;
  private HttpTestUser bob;
  private HttpTestUser mallory;
  private Hash chat;
  private Hash head;

  @BeforeEach
  void createGroup() {
    node = start(MAX_OPS);
    alice = new HttpTestUser(node);
    bob = new HttpTestUser(node);
    mallory = new HttpTestUser(node);
    Bytes nonce = Bytes.of(new byte[16]);
    chat = Ids.groupChat(alice.address(), GROUP, nonce);
    alice.ops(
        chat,
        alice.create(chat, nonce, GROUP, "Tea"),
        alice.add(chat, GROUP, bob.address(), Role.ADMIN));
    head = node.newestOps.get(chat);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void changes_of_a_frozen_group_are_refused_and_the_operator_is_warned() {
    flood(MAX_OPS);
    forceReplay();

    Reply removal = alice.ops(chat, alice.json(removeBob()));
    assertThat(removal.status()).isEqualTo(409);
    assertThat(removal.code()).isEqualTo("group_frozen");
    assertThat(bob.leave(op(bob, OpType.REMOVE, bob.address(), head)).code())
        .isEqualTo("group_frozen");
    assertThat(mallory.leave(chat, GROUP).code()).isEqualTo("not_member");
    assertWarned();
    await()
        .untilAsserted(() ->
            assertThat(new HttpTestUser(node, operator).get("/operator").body())
                .contains(chat.toHex(), alice.address().toString()));
  }

  @Test
  void an_op_whose_replay_is_aborted_never_succeeds_on_a_retry() {
    flood(MAX_OPS);
    JsonObject undo = undoBob();

    assertThat(alice.ops(chat, undo.encode(), "").code()).isEqualTo("group_frozen");
    assertThat(alice.ops(chat, undo.encode(), "").code()).isEqualTo("group_frozen");
    node.later.set(Duration.ofMinutes(5));
    alice.ts += Duration.ofMinutes(5).toMillis();
    assertThat(alice.ops(chat, undo.encode(), "").code()).isEqualTo("group_frozen");
  }

  @Test
  void a_restart_warns_again_and_a_restart_with_more_memory_applies_the_stored_ops() {
    flood(MAX_OPS);
    alice.ops(chat, undoBob().encode(), "");

    restart(MAX_OPS);
    // Until its replay has failed again, the node stores ops: see the next test.
    await().untilAsserted(this::assertWarned);
    MemberOp title = op(alice, OpType.SET_TITLE, alice.address(), head);
    assertThat(alice.ops(chat, alice.json(title)).code()).isEqualTo("group_frozen");

    restart(2 * MAX_OPS);
    title = op(alice, OpType.SET_TITLE, alice.address(), head);
    assertThat(alice.ops(chat, alice.json(title)).status()).isEqualTo(202);
    assertThat(members()).hasSize(1);
    assertThat(open("/health/ready").body()).doesNotContain("group_frozen");
  }

  @Test
  void an_op_that_was_stored_during_an_aborted_replay_takes_effect_with_more_memory() {
    flood(MAX_OPS);
    bob.ops(chat, bob.json(op(bob, OpType.ADD, mallory.address(), head)));
    MemberOp first = op(alice, OpType.SET_TITLE, alice.address(), head);
    // In one submission, so that the title arrives before the replay for the undo can end.
    Submission both =
        new Submission(List.of(replicated(removeBob()), replicated(first)), Source.UNDO, false);
    await(node.vertx().eventBus().request(node.addresses().writer(), both));
    assertThat(alice.ops(chat, alice.json(first)).code()).isEqualTo("group_frozen");

    restart(2 * MAX_OPS);
    await().until(() -> members().size() == 1);

    MemberOp concurrent = op(alice, OpType.SET_TITLE, alice.address(), head);
    assertThat(alice.ops(chat, alice.json(concurrent)).code()).isEqualTo("stale_prev");
    MemberOp later = op(alice, OpType.SET_TITLE, alice.address(), first.key());
    assertThat(alice.ops(chat, alice.json(later)).status()).isEqualTo(202);
  }

  @Test
  void the_repeat_of_a_removal_that_was_undone_is_refused() {
    MemberOp add = op(alice, OpType.ADD, mallory.address(), head);
    alice.ops(chat, alice.json(add));
    JsonObject removal = bob.json(op(bob, OpType.REMOVE, mallory.address(), add.key()));
    assertThat(bob.ops(chat, removal).status()).isEqualTo(202);
    JsonArray undo = JsonArray.of(alice.json(op(alice, OpType.REMOVE, bob.address(), add.key())));
    alice.ops(chat, new JsonObject().put("ops", undo).put("undo", true).encode(), "");

    assertThat(bob.ops(chat, removal).code()).isEqualTo("stale_prev");
  }

  @Test
  void an_op_that_needs_a_replay_is_answered_only_once_reads_show_it() {
    assertThat(alice.ops(chat, undoBob().encode(), "").status()).isEqualTo(202);
    assertThat(members()).hasSize(1);
  }

  @Test
  void a_stored_op_without_effect_is_not_answered_as_known() {
    MemberOp late = op(bob, OpType.ADD, mallory.address(), head);
    alice.ops(chat, alice.json(removeBob()));
    node.store(List.of(replicated(late)), Source.REPLICA);

    assertThat(bob.ops(chat, bob.json(late)).code()).isEqualTo("stale_prev");
  }

  @Test
  void a_stored_removal_that_loses_against_an_unseen_add_is_not_answered_as_known() {
    MemberOp add = op(alice, OpType.ADD, bob.address(), head);
    MemberOp removal = removeBob();
    node.store(List.of(replicated(add), replicated(removal)), Source.REPLICA);

    assertThat(alice.ops(chat, alice.json(removal)).code()).isEqualTo("stale_prev");
  }

  private HttpTestNode start(int maxOps) {
    StoreOptions store =
        OptionsEditor.with(StoreOptions.at(directory), "maxReplayBytes", maxOps * 1_800L);
    return HttpTestNode.withStore(
        store,
        HttpTestNode.optionsWithMetrics(),
        new OperatorOptions(List.of(operator.address()), null, null, null));
  }

  private void restart(int maxOps) {
    node.close();
    node = start(maxOps);
    long lastTs = alice.ts;
    alice = new HttpTestUser(node, alice.key);
    // With a timestamp that she has used before, a new op could be the repeat of an old one.
    alice.ts = Math.max(alice.ts, lastTs);
  }

  private void assertWarned() {
    assertThat(open("/health/ready").body()).contains("group_frozen").doesNotContain(chat.toHex());
    assertThat(node.metrics().body()).contains("parley_warnings{code=\"group_frozen\"} 1");
  }

  private Reply open(String path) {
    return alice.call("GET", path, null, Map.of());
  }

  private JsonArray members() {
    return alice.get("/groups/" + chat + "/members").json().getJsonArray("members");
  }

  private MemberOp removeBob() {
    return op(alice, OpType.REMOVE, bob.address(), head);
  }

  /// Bob adds somebody. Returns the request that removes him and undoes that: it needs a replay.
  private JsonObject undoBob() {
    bob.ops(chat, bob.json(op(bob, OpType.ADD, mallory.address(), head)));
    return new JsonObject().put("ops", JsonArray.of(alice.json(removeBob()))).put("undo", true);
  }

  /// The creator signs a chain of ops. Nobody can make them void.
  private void flood(int count) {
    List<SignedRecord> ops = new ArrayList<>();
    while (ops.size() < count) {
      MemberOp op = op(alice, OpType.CONFIGURE, alice.address(), head);
      ops.add(replicated(op));
      head = op.key();
    }
    node.store(ops, Source.REPLICA);
  }

  private void forceReplay() {
    MemberOp awaited = op(mallory, OpType.ADD, mallory.address(), head);
    List<SignedRecord> ops = junk(FOR_A_REPLAY, awaited.key());
    ops.add(replicated(awaited));
    node.store(ops, Source.REPLICA);
  }

  private List<SignedRecord> junk(int count, Hash prev) {
    List<SignedRecord> ops = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ops.add(replicated(op(alice, OpType.CONFIGURE, alice.address(), prev)));
    }
    return ops;
  }

  private MemberOp op(HttpTestUser author, OpType type, Address target, Hash prev) {
    Signed signed = author.unsigned(++author.ts);
    return MemberOp.of(
        chat, target, type, Role.MEMBER, GROUP, Bytes.EMPTY, "", List.of(prev), signed);
  }

  /// The op as a peer sends it. The store does not check signatures, so any will do.
  private MemberOp replicated(MemberOp op) {
    Signed by = op.signed();
    Signature signature = mallory.key.sign(by.version(), op.key().toArray());
    long hlc = Hlc.of(by.originTs(), 0);
    return op.signed(
        new Signed(by.author(), by.originTs(), by.origin(), by.version(), signature, hlc));
  }
}
