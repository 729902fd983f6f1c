package dev.parley.node.store.write;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.OptionsEditor;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.DamagedFiles;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.RunningStore;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.Durability;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.TransactionLogIterator;

@ExtendWith(VertxExtension.class)
@ExpectedErrors({
  "the disk is nearly full",
  "cannot write: cannot read",
  "of seen_msg is damaged",
  "seen must be"
})
class WriterVerticleTest {

  private static final int MANY = 200;

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private Vertx vertx;
  private TestStore store;

  @BeforeEach
  void open(Vertx vertx) {
    this.vertx = vertx;
    store = new TestStore(directory.resolve("store"));
  }

  @AfterEach
  void close() {
    await(vertx.close());
    store.database.close();
  }

  @Test
  void outcomes_come_in_the_order_of_the_records() {
    RunningStore running = run(store.options);
    Outcomes outcomes = await(running.local(message(1), message(2), message(1)));
    assertThat(outcomes.outcomes())
        .extracting(Outcome::key)
        .containsExactly(message(1).key(), message(2).key(), message(1).key());
    assertThat(outcomes.outcomes())
        .extracting(Outcome::status)
        .containsExactly(Status.STORED, Status.STORED, Status.KNOWN);
  }

  @Test
  void submissions_that_wait_together_are_written_together() throws Exception {
    RunningStore running = run(store.options);
    long before = store.database.rocks().getLatestSequenceNumber();
    CountDownLatch release = running.holdWriter();
    List<Future<Outcomes>> answers = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      answers.add(running.local(message(i)));
    }
    release.countDown();
    await(Future.all(answers));
    assertThat(batchesSince(before)).isEqualTo(1);
    assertThat(store.counts.of(Domain.MESSAGES)).isEqualTo(MANY);
  }

  @Test
  void submissions_above_the_queue_limit_are_refused_and_the_rest_is_stored() throws Exception {
    RunningStore running = run(options(10, 0));
    CountDownLatch release = running.holdWriter();
    List<Future<Outcomes>> answers = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      answers.add(running.local(message(i)));
    }
    release.countDown();
    for (int i = 0; i < 10; i++) {
      assertThat(await(answers.get(i)).outcomes().getFirst().status()).isEqualTo(Status.STORED);
    }
    assertThat(Refusal.of(failure(answers.get(10)))).isEqualTo(Refusal.OVERLOADED);
    assertThat(Refusal.of(failure(answers.get(11)))).isEqualTo(Refusal.OVERLOADED);
    assertThat(await(running.local(message(10))).outcomes().getFirst().status())
        .isEqualTo(Status.STORED);
    assertThat(running.queued.get()).isLessThanOrEqualTo(1);
  }

  @ParameterizedTest
  @EnumSource(Durability.class)
  void a_durable_write_is_answered_with_every_durability(Durability durability) {
    RunningStore running = run(OptionsEditor.with(store.options, "durability", durability));
    Outcomes outcomes = await(running.submit(Source.LOCAL, true, message(1)));
    assertThat(outcomes.outcomes()).extracting(Outcome::status).containsExactly(Status.STORED);
  }

  @Test
  void only_new_records_are_announced() {
    RunningStore running = run(store.options);
    Message lower = message(1).withHlc(Hlc.of(NOW - 5, 0));
    await(running.submit(Source.REPLICA, false, message(1).withHlc(Hlc.of(NOW, 0))));
    await(running.submit(Source.REPLICA, false, message(1).withHlc(Hlc.of(NOW, 0))));
    await(
        running.local(
            RecordFactory.toGroup(alice, RecordFactory.group(bob, 1), ChatKind.GROUP, "no", NOW)));
    await(running.submit(Source.REPLICA, false, lower));
    await(running.local(message(2)));
    await(running.local(message(3)));
    assertThat(announced(running, message(3)))
        .extracting(SignedRecord::hlc)
        .hasSize(4)
        .startsWith(Hlc.of(NOW, 0), lower.hlc());
  }

  @Test
  void what_a_failed_batch_had_written_already_is_announced() throws Exception {
    RunningStore running = run(store.options);
    SignedRecord create = RecordFactory.create(alice, 1, ChatKind.GROUP, "title", NOW);
    Message needsTheGroup =
        RecordFactory.toGroup(alice, RecordFactory.group(alice, 1), ChatKind.GROUP, "hi", NOW);
    corruptTableOf(message(1));
    assertThat(Refusal.of(failure(running.local(create, needsTheGroup, message(1)))))
        .isEqualTo(Refusal.UNAVAILABLE);
    assertThat(announced(running, create)).hasSize(1);
    assertThat(store.counts.of(Domain.MEMBERS)).isEqualTo(1);
    assertThat(store.counts.of(Domain.MESSAGES)).isZero();
  }

  @Test
  void a_failed_write_makes_the_store_unwritable_and_reads_continue() throws Exception {
    RunningStore running = run(store.options);
    corruptTableOf(message(1));
    failure(running.local(message(1)));
    StoreStats stats = await(running.ask(new Query.Stats()));
    assertThat(stats.writable()).isFalse();
    Throwable refused = failure(running.local(message(2)));
    assertThat(Refusal.of(refused)).isEqualTo(Refusal.UNAVAILABLE);
    assertThat(refused).hasMessageContaining("the store cannot write");
  }

  @Test
  void a_record_whose_rules_throw_fails_alone() throws Exception {
    RunningStore running = run(store.options);
    SignedRecord create = RecordFactory.create(alice, 1, ChatKind.GROUP, "title", NOW);
    Message flushesTheCreate =
        RecordFactory.toGroup(alice, RecordFactory.group(alice, 1), ChatKind.GROUP, "hi", NOW);
    Message bad = breakRulesFor(stamped(0));
    CountDownLatch release = running.holdWriter();
    Future<Outcomes> client = running.local(create, flushesTheCreate, message(1));
    Future<Outcomes> sync = running.submit(Source.REPLICA, false, stamped(2), bad, stamped(3));
    release.countDown();

    assertThat(await(client).outcomes()).extracting(Outcome::status).containsOnly(Status.STORED);
    assertThat(await(sync).outcomes())
        .extracting(Outcome::refusal)
        .containsExactly(null, Refusal.INTERNAL, null);
    assertThat(announced(running, message(3))).hasSize(5);
    assertThat(await(running.ask(new Query.Stats())).writable()).isTrue();
    // The arrival log has no gap.
    assertThat(ArrivalLog.after(store.database, 0, MANY, _ -> {}))
        .isEqualTo(ArrivalLog.last(store.database).number());
    store.damage(Column.SEEN_MSG, bad.key().view(), null);
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void a_reuploaded_record_whose_rules_throw_fails_alone() {
    RunningStore running = run(store.options);
    List<SignedRecord> records = List.of(stamped(1), breakRulesFor(stamped(2)), stamped(3));
    Submission reupload = new Submission(records, Source.DEVICE, false, alice);

    Outcomes outcomes =
        await(vertx.eventBus().<Outcomes>request(running.addresses.writer(), reupload)).body();

    assertThat(outcomes.outcomes())
        .extracting(Outcome::status)
        .containsExactly(Status.STORED, Status.REFUSED, Status.STORED);
    assertThat(store.dialog(alice, bob)).hasSize(2);
  }

  @Test
  void a_record_that_is_applied_again_after_an_exception_is_charged_once() {
    MemberOp roster = RecordFactory.create(alice, 1, ChatKind.NETWORK, "Club", NOW);
    store.close();
    store =
        new TestStore(StoreOptions.at(directory.resolve("club")).withNetwork(roster.chat()), NOW);
    RunningStore running = run(store.options);
    Message bad = breakRulesFor(message(0));
    Bytes blob = Bytes.of(new byte[Limits.BLOB_BYTES]);

    // The daily allowance covers these identities once, but not twice.
    for (int i = 0; i < 40; i++) {
      Identity identity = Identity.of(blob, RecordFactory.signed(alice, NOW + i));
      assertThat(await(running.local(identity, bad)).outcomes())
          .extracting(Outcome::refusal)
          .containsExactly(null, Refusal.INTERNAL);
    }
  }

  @Test
  void a_group_whose_rows_were_half_written_before_an_exception_is_replayed() {
    MemberOp create = RecordFactory.create(alice, 1, ChatKind.GROUP, "title", NOW);
    MemberOp add =
        RecordFactory.op(
            alice, create.chat(), OpType.ADD, bob, Role.MEMBER, ChatKind.GROUP, NOW, create.key());
    store.replica(add.withHlc(Hlc.of(NOW, 1)));
    RunningStore running = run(store.options);

    await(
        running.submit(
            Source.REPLICA, false, create.withHlc(Hlc.of(NOW, 0)), breakRulesFor(stamped(0))));

    await().until(() -> new GroupRows(store.database).role(create.chat(), bob) == Role.MEMBER);
  }

  @Test
  void a_disk_without_space_refuses_writes_and_answers_reads() {
    RunningStore running = run(options(100, Long.MAX_VALUE));
    Throwable refused = failure(running.local(message(1)));
    assertThat(Refusal.of(refused)).isEqualTo(Refusal.DISK_FULL);
    assertThat(refused).hasMessageContaining("the disk is nearly full");
    StoreStats stats = await(running.ask(new Query.Stats()));
    assertThat(stats.writable()).isFalse();
    assertThat(store.dump()).isEmpty();
  }

  @Test
  void undeploying_finishes_the_accepted_writes() throws Exception {
    RunningStore running = run(store.options);
    CountDownLatch release = running.holdWriter();
    List<Future<Outcomes>> answers = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      answers.add(running.local(message(i)));
    }
    Future<Void> undeployed = running.undeployWriter();
    release.countDown();
    await(undeployed);
    await(Future.all(answers));
    assertThat(store.counts.of(Domain.MESSAGES)).isEqualTo(MANY);
  }

  @Test
  void a_submission_that_comes_while_the_writer_stops_is_answered() throws Exception {
    RunningStore running = run(store.options);
    CountDownLatch release = running.holdWriter();
    Future<Void> undeployed = running.undeployWriter();
    List<Future<Outcomes>> answers = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      answers.add(running.local(message(i)));
    }
    release.countDown();
    await(undeployed);
    for (Future<Outcomes> answer : answers) {
      await().until(answer::isComplete);
      assertThat(answer.succeeded() || answer.cause() instanceof ReplyException).isTrue();
    }
  }

  @Test
  void two_stores_share_a_vertx_and_nothing_else() {
    RunningStore one = run(store.options);
    try (TestStore second = new TestStore(directory.resolve("second"))) {
      RunningStore other = new RunningStore(vertx, second, second.options, 1);
      await(one.local(message(1)));
      await(other.local(message(2), message(3)));
      assertThat(announced(one, message(1))).hasSize(1);
      assertThat(announced(other, message(3))).hasSize(2);
      assertThat(store.dialog(alice, bob)).hasSize(1);
      assertThat(second.dialog(alice, bob)).hasSize(2);
      await(vertx.close());
    }
  }

  @Test
  void records_of_many_senders_are_all_stored_once() {
    RunningStore running = run(store.options);
    List<Future<Outcomes>> answers = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      answers.add(running.submit(Source.LOCAL, i % 2 == 0, message(i), message(i + 1)));
    }
    await(Future.all(answers));
    assertThat(store.counts.of(Domain.MESSAGES)).isEqualTo(MANY + 1);
    assertThat(store.verify()).isEmpty();
  }

  /// Makes the rules throw for a message, by an index row that they cannot parse.
  private Message breakRulesFor(Message message) {
    store.damage(Column.SEEN_MSG, message.key().view(), new byte[] {1});
    return message;
  }

  /// Makes the storage fail when it looks a message up.
  private void corruptTableOf(Message message) throws RocksDBException {
    breakRulesFor(message);
    store.database.flush();
    store
        .database
        .tables()
        .forEach((file, column) -> {
          if (column.equals(Column.SEEN_MSG.columnName())) {
            DamagedFiles.alter(store.database.directory().resolve(file), 10);
          }
        });
  }

  private Message stamped(int number) {
    return message(number).withHlc(Hlc.of(NOW, number));
  }

  private RunningStore run(StoreOptions options) {
    return new RunningStore(vertx, store, options, 0);
  }

  /// What was announced up to `last`, which must be among it.
  private List<SignedRecord> announced(RunningStore running, SignedRecord last) {
    while (running.committed.stream().noneMatch(record -> record.key().equals(last.key()))) {
      // The announcement is on its way; a turn of the event loop brings it nearer.
      await(vertx.timer(1));
    }
    return List.copyOf(running.committed);
  }

  private StoreOptions options(int queueLimit, long minFreeDiskBytes) {
    return new StoreOptions(
        store.options.directory(),
        Durability.INTERVAL,
        Duration.ofMillis(100),
        queueLimit,
        1,
        StoreOptions.DEFAULT_CACHE_BYTES,
        StoreOptions.DEFAULT_WRITE_BUFFER_BYTES,
        minFreeDiskBytes,
        store.options.retention(),
        store.options.files(),
        store.options.maxReplayBytes(),
        null);
  }

  private int batchesSince(long sequence) throws RocksDBException {
    int batches = 0;
    try (TransactionLogIterator log = store.database.rocks().getUpdatesSince(sequence + 1)) {
      for (; log.isValid(); log.next()) {
        batches++;
      }
    }
    return batches;
  }

  private Message message(int number) {
    return RecordFactory.dialog(alice, bob, "message " + number, NOW);
  }
}
