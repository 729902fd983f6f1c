package dev.parley.node.store.rows;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class DeferredMessagesTest {

  private static final Address ALICE = user(1);
  private static final Address BOB = user(2);

  private long time = NOW - 20_000;
  private TestStore store;
  private MemberOp create;
  private long logged;

  @BeforeEach
  void open(@TempDir Path directory) {
    store = new TestStore(directory);
    create = RecordFactory.create(ALICE, 1, ChatKind.GROUP, "ops", ++time);
    receive(List.of(create));
  }

  @AfterEach
  void close() {
    try (TestStore closing = store) {
      assertThat(closing.verify()).isEmpty();
    }
  }

  @Test
  void a_former_member_has_only_the_messages_of_the_membership_released() {
    Message before = message();
    MemberOp added = op(OpType.ADD, create);
    Message during = message();
    MemberOp removed = op(OpType.REMOVE, added);
    Message after = message();
    receive(List.of(removed));
    store.replica(added.withHlc(Hlc.of(removed.signed().originTs(), 0)));
    receiveAndSkip(List.of(before, during, after));

    receive(List.of(added));

    assertThat(loggedSinceTheSkip()).containsExactly(during.key());
    assertThat(deferred()).containsExactly(before.key(), after.key());
  }

  @Test
  @org.junit.jupiter.api.Tag("slow")
  void more_messages_than_fit_into_a_batch_are_all_released() {
    MemberOp added = op(OpType.ADD, create);
    List<Message> early =
        Stream.generate(this::message).limit(DeferredMessages.MAX_RELEASED + 300).toList();
    receiveAndSkip(early);

    receive(List.of(added));

    assertThat(loggedSinceTheSkip()).hasSameSizeAs(early);
    assertThat(deferred()).isEmpty();
  }

  @Test
  void a_release_does_not_walk_over_the_tombstones_of_other_authors() throws RocksDBException {
    MemberOp added = op(OpType.ADD, create);
    receiveAndSkip(Stream.generate(this::message).limit(20).toList());
    receive(List.of(added));
    Group group = new GroupRows(store.database).group(create.chat());
    RocksDB rocks = store.database.rocks();

    try (Batch batch = new Batch(store.database, store.index, store.recentMessages)) {
      rocks.setPerfLevel(PerfLevel.ENABLE_COUNT);
      rocks.getPerfContext().reset();
      new DeferredMessages(store.database, batch)
          .release(create.chat(), group)
          .add(Address.of(new byte[Address.LENGTH]), Role.MEMBER, List.of());

      assertThat(rocks.getPerfContext().getInternalDeleteSkippedCount()).isZero();
    }
  }

  @Test
  void a_message_whose_op_has_arrived_since_the_read_is_logged_again() {
    MemberOp added = op(OpType.ADD, create);
    Message early = message();
    receive(List.of(early, added));

    skip(List.of(early));

    assertThat(loggedSinceTheSkip()).containsExactly(early.key());
    assertThat(deferred()).isEmpty();
  }

  @Test
  void a_copy_with_an_earlier_timestamp_is_logged_again() {
    MemberOp added = op(OpType.ADD, create);
    Message message = message();
    receive(List.of(added, op(OpType.REMOVE, added)));
    store.replica(message.withHlc(Hlc.of(time + 1, 0)));
    skip(List.of(message));
    assertThat(deferred()).containsExactly(message.key());

    receive(List.of(message));

    assertThat(loggedSinceTheSkip()).containsExactly(message.key());
    assertThat(deferred()).isEmpty();
  }

  @Test
  void a_message_of_the_wrong_kind_is_not_deferred() {
    receiveAndSkip(
        List.of(RecordFactory.toGroup(BOB, create.chat(), ChatKind.CHANNEL, "hi", ++time)));

    assertThat(deferred()).isEmpty();
  }

  @Test
  void the_row_goes_with_an_erased_or_expired_message() throws RocksDBException {
    Message erased = message();
    Message expiring = message();
    receiveAndSkip(List.of(erased, expiring));

    receive(List.of(RecordFactory.erasing(List.of(erased), ++time)));
    assertThat(deferred()).containsExactly(expiring.key());

    store.nowMs += Duration.ofDays(40).toMillis();
    store.writes.expire(100);
    assertThat(deferred()).isEmpty();
  }

  private Message message() {
    return RecordFactory.toGroup(BOB, create.chat(), ChatKind.GROUP, "hi", ++time);
  }

  private MemberOp op(OpType type, MemberOp parent) {
    return RecordFactory.op(
        ALICE, create.chat(), type, BOB, Role.MEMBER, ChatKind.GROUP, ++time, parent.key());
  }

  private void receive(List<? extends SignedRecord> records) {
    store.apply(
        records.stream().map(one -> one.withHlc(Hlc.of(one.signed().originTs(), 0))).toList(),
        Source.REPLICA);
  }

  private void receiveAndSkip(List<Message> messages) {
    receive(messages);
    skip(messages);
  }

  private void skip(List<Message> messages) {
    logged = ArrivalLog.last(store.database).number();
    store.apply(messages, Source.SKIPPED);
  }

  /// The messages that a stream of committed messages finds after the ones that it has skipped.
  private List<Hash> loggedSinceTheSkip() {
    List<Arrival> arrivals = new ArrayList<>();
    ArrivalLog.after(store.database, logged, Integer.MAX_VALUE, arrivals::add);
    return arrivals.stream()
        .filter(arrival -> arrival.domain() == Domain.MESSAGES && !arrival.isRestamping())
        .map(Arrival::key)
        .distinct()
        .toList();
  }

  private List<Hash> deferred() {
    return new GroupRows(store.database)
        .ids(GroupKeys.prefix(create.chat(), GroupKeys.DEFERRED))
        .toList();
  }
}
