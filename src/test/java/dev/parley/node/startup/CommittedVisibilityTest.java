package dev.parley.node.startup;

import static dev.parley.Wait.await;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.MessageWithCursor;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Which of a peer's group messages the streams of committed messages emit, and when.
@ExtendWith(VertxExtension.class)
class CommittedVisibilityTest {

  private static final Address ALICE = user(1);
  private static final Address BOB = user(2);
  private static final Address MALLORY = user(3);

  @TempDir private Path data;

  private final List<MessageWithCursor> emitted = new CopyOnWriteArrayList<>();
  private long time = System.currentTimeMillis() - 60_000;
  private Vertx vertx;
  private Parley node;
  private MemberOp group;

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
    startNode();
    group = RecordFactory.create(ALICE, 1, ChatKind.GROUP, "ops", ++time);
    receive(group);
  }

  @AfterEach
  void stop() {
    await(node.close());
  }

  @Test
  void messages_of_outsiders_readers_and_removed_members_are_only_exported() {
    List<String> live = new CopyOnWriteArrayList<>();
    node.committed().handler(message -> live.add(message.text()));
    MemberOp added = op(OpType.ADD, BOB, Role.MEMBER, group);
    Message asMember = message(BOB, group, "as a member");
    MemberOp channel = RecordFactory.createWithResponses(ALICE, 2, ++time);
    MemberOp unknown = RecordFactory.create(MALLORY, 3, ChatKind.GROUP, "unknown", ++time);
    receive(added, op(OpType.REMOVE, BOB, Role.MEMBER, added), asMember);
    receive(channel, op(OpType.ADD, BOB, Role.MEMBER, channel));
    List<Message> planted =
        List.of(
            message(MALLORY, group, "outsider"),
            RecordFactory.addressed(MALLORY, group.chat(), ChatKind.GROUP, ++time, ALICE),
            message(BOB, group, "after the removal"),
            message(BOB, channel, "reader"),
            RecordFactory.toGroup(BOB, channel.chat(), ChatKind.GROUP, "wrong kind", ++time),
            message(MALLORY, unknown, "no group"));

    receive(planted);
    follow(null);
    awaitEmitted("as a member");
    receive(message(ALICE, channel, "last"));

    awaitEmitted("last");
    await().until(() -> live.contains("last"));
    assertThat(texts()).containsExactly("as a member", "last");
    assertThat(live).containsExactly("as a member", "last");
    assertThat(exported()).containsAll(planted.stream().map(Message::key).toList());
  }

  @Test
  void a_message_that_precedes_its_op_is_emitted_after_a_restart_and_many_newer_messages() {
    MemberOp added = op(OpType.ADD, BOB, Role.MEMBER, group);
    follow(null);
    receive(message(BOB, group, "early"));
    pushOutOfTheNewestMessages(group);
    assertThat(texts()).doesNotContain("early");

    await(node.close());
    startNode();
    receive(added);
    follow(emitted.getLast().cursor());

    awaitEmitted("early");
  }

  @Test
  void a_message_that_a_late_removal_hides_is_emitted_with_the_next_add() {
    MemberOp added = op(OpType.ADD, BOB, Role.MEMBER, group);
    MemberOp removed = op(OpType.REMOVE, BOB, Role.MEMBER, added);
    MemberOp addedAgain = op(OpType.ADD, BOB, Role.MEMBER, removed);
    receive(added, message(BOB, group, "back"), removed);
    follow(null);
    pushOutOfTheNewestMessages(group);
    assertThat(texts()).doesNotContain("back");

    receive(addedAgain);

    awaitEmitted("back");
  }

  @Test
  void a_post_that_precedes_the_promotion_of_a_reader_is_emitted_with_it() {
    MemberOp channel = RecordFactory.createWithResponses(ALICE, 2, ++time);
    MemberOp added = op(OpType.ADD, BOB, Role.MEMBER, channel);
    MemberOp promoted = op(OpType.ADD, BOB, Role.ADMIN, added);
    follow(null);
    receive(channel, added, message(BOB, channel, "post"), message(ALICE, channel, "last"));
    awaitEmitted("last");
    assertThat(texts()).containsExactly("last");

    receive(promoted);

    awaitEmitted("post");
  }

  @Test
  void an_addressed_message_that_precedes_its_op_is_emitted_with_it() {
    MemberOp added = op(OpType.ADD, BOB, Role.MEMBER, group);
    follow(null);
    receive(RecordFactory.addressed(BOB, group.chat(), ChatKind.GROUP, ++time, ALICE));
    receive(message(ALICE, group, "last"));
    awaitEmitted("last");
    assertThat(texts()).containsExactly("last");

    receive(added);

    awaitEmitted("grant");
  }

  @Test
  void a_message_that_a_replay_makes_visible_is_emitted_without_a_further_commit() {
    MemberOp added = op(OpType.ADD, BOB, Role.MEMBER, group);
    Message text = message(BOB, group, "in time");
    MemberOp removed = op(OpType.REMOVE, BOB, Role.MEMBER, added);
    long addedAt = added.signed().originTs();
    follow(null);
    submit(List.of(added.withHlc(Hlc.of(time + 5_000, 0))));
    submit(List.of(removed.withHlc(Hlc.of(time + 6_000, 0))));
    receive(text, message(ALICE, group, "last"));
    awaitEmitted("last");
    assertThat(texts()).containsExactly("last");

    // A copy of an op with an earlier timestamp makes the node replay the group.
    submit(List.of(added.withHlc(Hlc.of(addedAt, 0))));

    awaitEmitted("in time");
  }

  private void startNode() {
    JsonObject settings =
        JsonObject.of(
            "data", data.toString(), "roles", JsonArray.of("store", "http"), "http.port", 0);
    node = await(Parley.create(vertx, ParleyOptions.fromJson(settings)));
  }

  private MemberOp op(OpType type, Address target, Role role, MemberOp parent) {
    return RecordFactory.op(
        ALICE, parent.chat(), type, target, role, parent.kind(), ++time, parent.key());
  }

  private Message message(Address author, MemberOp create, String text) {
    return RecordFactory.toGroup(author, create.chat(), create.kind(), text, ++time);
  }

  /// Adds more messages than an op searches for the events of clients, and waits for them.
  private void pushOutOfTheNewestMessages(MemberOp create) {
    receive(IntStream.rangeClosed(1, 300).mapToObj(i -> message(ALICE, create, "#" + i)).toList());
    awaitEmitted("#300");
  }

  private void receive(SignedRecord... records) {
    receive(List.of(records));
  }

  private void receive(List<? extends SignedRecord> records) {
    submit(records.stream().map(one -> one.withHlc(Hlc.of(one.signed().originTs(), 0))).toList());
  }

  private void submit(List<? extends SignedRecord> stamped) {
    Submission submission = new Submission(List.copyOf(stamped), Submission.Source.REPLICA, false);
    String writer = Addresses.of(node.peerId()).writer();
    assertThat(await(vertx.eventBus().<Outcomes>request(writer, submission)).body().outcomes())
        .allMatch(outcome -> outcome.refusal() == null);
  }

  private void follow(String cursor) {
    node.committed(cursor).handler(emitted::add);
  }

  private List<String> texts() {
    return emitted.stream().map(item -> item.message().text()).toList();
  }

  private void awaitEmitted(String text) {
    await().untilAsserted(() -> assertThat(texts()).contains(text));
  }

  private List<Hash> exported() {
    String reader = Addresses.of(node.peerId()).reader();
    return await(vertx.eventBus().<Query.Arrivals.Page>request(reader, new Query.Arrivals(null)))
        .body()
        .entries()
        .stream()
        .map(entry -> entry.record().key())
        .toList();
  }
}
