package dev.parley.node.store.write;

import static dev.parley.Wait.await;
import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.OwnJvm;
import dev.parley.node.bus.Outcome.Status;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.Warning;
import dev.parley.node.store.DamagedFiles;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.RunningStore;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.inbox.InboxRows;
import dev.parley.node.store.retention.ReclaimableSpace;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Ids;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// What expiry costs, and that its disk space comes back.
@OwnJvm("it damages a database, and an error in RocksDB ends the JVM")
@ExpectedErrors("is damaged")
class ExpiryTest {

  private static final long OLD = NOW - Hlc.DAY_MS;
  private static final long LATER = NOW + 30 * Hlc.DAY_MS;
  private static final int SMALL = 100;
  private static final int LARGE = 50_000;
  private static final int EVERYTHING = 1_000_000;

  @TempDir Path directory;

  private final Random random = new Random(1);
  private Vertx vertx;
  private TestStore store;

  @BeforeEach
  void open() {
    store = new TestStore(directory.resolve("store"));
  }

  @AfterEach
  void close() {
    if (vertx != null) {
      await(vertx.close());
    }
    store.close();
  }

  @Test
  void a_slice_does_not_walk_over_what_earlier_slices_deleted() throws Exception {
    write(3_000, 100, OLD, SMALL);
    store.nowMs = LATER;
    store.writes.expire(2_900);
    assertThat(skippedRows(() -> store.writes.expire(10))).isLessThan(50);
  }

  @Test
  void a_page_does_not_walk_over_all_expired_messages_of_its_chat() throws Exception {
    write(20_000, 1, OLD, SMALL);
    write(1, 1, NOW, SMALL);
    store.database.flush();
    store.nowMs = LATER;
    store.writes.expire(EVERYTHING);
    store.database.flush();
    assertThat(store.dialog(user(0), user(1))).hasSize(1);
    assertThat(skippedRows(() -> store.dialog(user(0), user(1)))).isLessThan(8_000);
    store.retention.rewind();
    assertThat(skippedRows(() -> store.writes.expire(1))).isLessThan(8_000);
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void only_the_chats_of_expired_messages_leave_the_cache() throws RocksDBException {
    write(1, 1, OLD, SMALL);
    write(2, 2, NOW, SMALL);
    assertThat(store.inbox(user(1))).hasSize(2);
    store.nowMs = LATER;
    store.writes.expire(EVERYTHING);
    assertThat(store.recentMessages.ifKnown(Ids.dmChat(user(0), user(1)))).isNull();
    assertThat(store.recentMessages.ifKnown(Ids.dmChat(user(1), user(2)))).isNotNull();
  }

  @Test
  void a_message_that_arrives_while_the_clock_is_set_back_expires_too() throws RocksDBException {
    write(2, 1, OLD + 1_000, SMALL);
    store.nowMs = LATER;
    assertThat(store.writes.expire(EVERYTHING)).isEqualTo(2);
    store.jump(-1);
    write(1, 1, OLD, SMALL);
    store.jump(1);
    assertThat(store.writes.expire(EVERYTHING)).isEqualTo(1);
  }

  @Test
  void the_deletions_of_a_failed_write_are_repeated() throws RocksDBException {
    write(3, 1, OLD, SMALL);
    store.nowMs = LATER;
    try (Batch lost = new Batch(store.database, store.index, store.recentMessages)) {
      store.retention.expire(lost, new InboxRows(store.database, lost), 2);
    }
    store.writes.reset();
    assertThat(store.writes.expire(EVERYTHING)).isEqualTo(3);
  }

  @Test
  void a_slice_deletes_more_than_was_stored_since_the_last_one() {
    write(1_000, 100, OLD, SMALL);
    store.nowMs = LATER;
    vertx = Vertx.vertx();
    Promise<Object> stopped = Promise.promise();
    vertx.runOnContext(_ -> {
      Expiry expiry = new Expiry(vertx, "test", store.database, store.writes);
      expiry.stored(500);
      expiry.slice();
      expiry.slice();
      expiry.stop().onComplete(stopped);
    });
    await(stopped.future());
    assertThat(count()).isEqualTo(1_000 - 500 - 2 * Expiry.SLICE);
  }

  @Test
  void one_run_deletes_everything_while_the_same_dialogs_get_new_messages() {
    int batch = 250;
    write(12 * batch, 1_000, OLD, SMALL);
    store.nowMs = LATER;
    RunningStore running = run();
    running.expireNow();
    for (int i = 0; i < 8; i++) {
      Message[] messages = messages(batch, 100 * (i + 1), LATER - (8 - i) * batch, SMALL);
      await(running.submit(Source.REPLICA, false, messages));
    }
    await().until(() -> count() == 8 * batch);
    await(running.undeployWriter());
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void a_running_node_deletes_a_message_at_the_whole_hour_after_its_until() {
    for (long until : List.of(NOW + 1, NOW + Hlc.HOUR_MS + 1, NOW + 2 * Hlc.HOUR_MS + 1)) {
      store.local(
          RecordFactory.with(
              RecordFactory.dialog(user(0), user(1), "hi", NOW), Directive.until(until)));
    }
    store.nowMs = NOW + 2 * Hlc.HOUR_MS - 1;
    RunningStore running = run();
    running.expireNow();
    await().until(() -> count() == 2);

    store.nowMs++;

    await().until(() -> count() == 1);
    await(running.undeployWriter());
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void an_addressed_message_is_deleted_with_all_its_rows_after_its_until() {
    Directive both = Directive.to(List.of(user(0), user(1))).withUntil(NOW + 1);
    store.local(RecordFactory.with(RecordFactory.dialog(user(0), user(1), "hi", NOW), both));
    assertThat(count()).isEqualTo(1);
    assertThat(store.verify()).isEmpty();

    store.nowMs = NOW + 2 * Hlc.HOUR_MS - 1;
    RunningStore running = run();
    running.expireNow();

    await().until(() -> count() == 0);
    await(running.undeployWriter());
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void the_next_run_is_at_once_if_an_hour_has_begun_during_the_last() throws RocksDBException {
    store.nowMs = NOW + Hlc.HOUR_MS - 5;
    store.writes.expire(EVERYTHING);
    assertThat(store.writes.msToNextExpiry()).isEqualTo(5);
    store.nowMs += 10;
    assertThat(store.writes.msToNextExpiry()).isOne();
  }

  @Test
  void a_text_is_refused_until_the_last_of_its_deletes_has_expired() throws RocksDBException {
    Message text = RecordFactory.dialog(user(0), user(1), "hi", NOW + Hlc.DAY_MS);
    store.nowMs = NOW + Hlc.DAY_MS;
    for (long ts : List.of(OLD, OLD + 1, NOW)) {
      store.replica(RecordFactory.erasing(List.of(text), ts).withHlc(Hlc.of(ts, 0)));
    }
    Message copy = text.withHlc(Hlc.of(NOW + Hlc.DAY_MS, 0));

    store.nowMs = LATER;
    assertThat(store.writes.expire(EVERYTHING)).isEqualTo(2);
    assertThat(store.replica(copy).refusal()).isEqualTo(Refusal.ERASED);
    store.nowMs += Hlc.DAY_MS;
    assertThat(store.writes.expire(EVERYTHING)).isOne();
    assertThat(store.replica(copy).status()).isEqualTo(Status.STORED);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void messages_with_directives_leave_no_rows_when_they_disappear_or_expire(long seed)
      throws RocksDBException {
    store.apply(RecordFactory.random(seed, 400), Source.REPLICA);
    for (long time : List.of(NOW + Hlc.HOUR_MS, LATER + Hlc.DAY_MS)) {
      long before = count();
      store.nowMs = time;
      while (store.writes.expire(7) > 0) {}
      assertThat(count()).isLessThan(before);
      assertThat(store.verify()).isEmpty();
    }
    assertThat(count()).isZero();
  }

  @Test
  void an_idle_node_frees_the_space_of_a_few_large_messages_among_many_small_ones() {
    write(5_000, 100, NOW, SMALL);
    store.database.compact();
    long kept = bytesOnDisk();
    write(80, 10, OLD, LARGE);
    store.database.compact();
    assertThat(bytesOnDisk()).isGreaterThan(kept + 70 * LARGE);
    store.nowMs = LATER;
    expireAndCompact(5_000);
    assertThat(bytesOnDisk()).isLessThan(kept + 2 * LARGE);
  }

  @Test
  void the_space_comes_back_after_a_crash_in_the_middle_of_the_deletion() throws Exception {
    crashAfterDeleting(1_000);
  }

  @Test
  void the_space_comes_back_after_a_crash_between_deletion_and_compaction() throws Exception {
    crashAfterDeleting(2_000);
  }

  private void crashAfterDeleting(int deleted) throws RocksDBException {
    write(2_000, 50, OLD, 2_000);
    write(10, 5, NOW, SMALL);
    store.database.compact();
    long before = bytesOnDisk();
    store.nowMs = LATER;
    store.writes.expire(deleted);
    Path copy = DamagedFiles.killed(store.options.directory(), directory.resolve("killed"));
    store.close();
    store = new TestStore(copy, LATER);
    assertThat(store.verify()).isEmpty();
    expireAndCompact(10);
    assertThat(bytesOnDisk()).isLessThan(before / 10);
  }

  @Test
  void an_aborted_compaction_is_repeated_after_the_next_start() throws RocksDBException {
    write(200, 10, OLD, LARGE);
    store.database.compact();
    store.nowMs = LATER;
    store.writes.expire(EVERYTHING);
    // As a stop does, but before the compaction can end.
    store.database.rocks().abortAllCompactions();
    RunningStore running = run();
    running.expireNow();
    await()
        .until(() ->
            store.database.property(Column.MESSAGES, "rocksdb.num-entries-active-mem-table") == 0);
    close();
    vertx = null;
    store = new TestStore(store.options.directory(), LATER);
    assertThat(bytesOnDisk()).isGreaterThan(200 * LARGE);
    expireAndCompact(0);
    assertThat(bytesOnDisk()).isLessThan(10 * LARGE);
  }

  @Test
  void expiring_one_day_compacts_a_store_of_a_month_but_not_one_of_a_year() {
    long small = 10L << 30;
    assertThat(ReclaimableSpace.isTooMuch(small / 365, small)).isFalse();
    assertThat(ReclaimableSpace.isTooMuch(small / 31, small)).isTrue();
    long large = 1L << 40;
    assertThat(ReclaimableSpace.isTooMuch(large / 31, large)).isFalse();
    assertThat(ReclaimableSpace.isTooMuch(large / 7, large)).isTrue();
  }

  @Test
  void a_small_amount_of_garbage_causes_no_compaction() {
    write(3, 3, OLD, SMALL);
    write(3_000, 100, NOW, SMALL);
    store.database.compact();
    Set<String> tables = store.database.tables().keySet();
    store.nowMs = LATER;
    RunningStore running = run();
    running.expireNow();
    await().until(() -> count() == 3_000);
    await(running.undeployWriter());
    assertThat(store.database.tables().keySet()).isEqualTo(tables);
    assertThat(ReclaimableSpace.bytes(store.database)).isPositive();
  }

  @Test
  void a_disappeared_message_leaves_the_tables_however_little_space_that_frees() {
    write(3_000, 100, NOW, SMALL);
    store.local(
        RecordFactory.with(
            RecordFactory.dialog(user(0), user(1), "hi", NOW), Directive.until(NOW + 1)));
    store.database.compact();
    String table = tableOf(Column.MESSAGES);
    store.nowMs = NOW + 2 * Hlc.HOUR_MS;

    expireAndCompact(3_000);

    assertThat(store.database.tables()).doesNotContainKey(table);
  }

  @Test
  void a_column_with_undetected_damage_is_not_compacted() throws RocksDBException {
    write(100, 10, OLD, 2_000);
    store.database.compact();
    store.nowMs = LATER;
    store.writes.expire(EVERYTHING);
    String damaged = tableOf(Column.MESSAGES);
    String whole = tableOf(Column.SEEN_MSG);
    DamagedFiles.alter(store.options.directory().resolve(damaged), 50_000);
    ReclaimableSpace.free(store.database, () -> false);
    assertThat(store.database.tables()).containsKey(damaged).doesNotContainKey(whole);
    assertThat(store.database.damage().warnings())
        .extracting(Warning::code)
        .containsExactly(Warning.Code.TABLE_DAMAGED);
    assertThat(store.local(RecordFactory.dialog(user(50), user(51), "still", LATER)).status())
        .isEqualTo(Status.STORED);
  }

  private String tableOf(Column column) {
    return store.database.tables().entrySet().stream()
        .filter(table -> table.getValue().equals(column.columnName()))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow();
  }

  private void expireAndCompact(int left) {
    run().expireNow();
    await().until(() -> count() == left && ReclaimableSpace.bytes(store.database) == 0);
    assertThat(store.verify()).isEmpty();
  }

  private RunningStore run() {
    vertx = vertx == null ? Vertx.vertx() : vertx;
    return new RunningStore(vertx, store, store.options, random.nextInt(1_000_000));
  }

  private long count() {
    return store.counts.of(Domain.MESSAGES);
  }

  /// The size of tables and logs.
  private long bytesOnDisk() {
    return DamagedFiles.files(store.options.directory(), "\\d+\\.(sst|log)").stream()
        .mapToLong(file -> file.toFile().length())
        .sum();
  }

  /// How many deleted rows RocksDB passes during the work.
  private long skippedRows(Callable<?> work) throws Exception {
    RocksDB rocks = store.database.rocks();
    try {
      rocks.setPerfLevel(PerfLevel.ENABLE_COUNT);
      PerfContext counts = rocks.getPerfContext();
      counts.reset();
      work.call();
      return counts.getInternalDeleteSkippedCount() + counts.getInternalKeySkippedCount();
    } finally {
      rocks.setPerfLevel(PerfLevel.DISABLE);
    }
  }

  private void write(int count, int dialogs, long fromMs, int bytes) {
    assertThat(store.apply(List.of(messages(count, dialogs, fromMs, bytes)), Source.REPLICA))
        .allMatch(outcome -> outcome.status() == Status.STORED);
  }

  /// One message in each millisecond, to the dialogs in turn.
  private Message[] messages(int count, int dialogs, long fromMs, int bytes) {
    return IntStream.range(0, count)
        .mapToObj(i -> message(i % dialogs, fromMs + i, bytes))
        .toArray(Message[]::new);
  }

  private Message message(int dialog, long ms, int bytes) {
    byte[] control = new byte[bytes];
    random.nextBytes(control);
    return Message.dialog(
            user(dialog + 1), 0, "", Bytes.of(control), RecordFactory.signed(user(dialog), ms))
        .withHlc(Hlc.of(ms, 0));
  }
}
