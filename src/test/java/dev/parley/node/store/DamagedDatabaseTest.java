package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.ExpectedErrors;
import dev.parley.OwnJvm;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.Warning;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.DiskGuard;
import dev.parley.node.store.db.HighWaterMark;
import dev.parley.node.store.db.Repair;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.integrity.Verifier;
import dev.parley.node.store.rows.Column;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.sync.Range;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/// Accidents that happen to a node's database: what was acknowledged is there, or missed aloud.
@Tag("slow")
@OwnJvm("it damages a database, and an error in RocksDB ends the JVM")
@ExpectedErrors({
  "is damaged",
  "acknowledged records are missing",
  "parts of the database cannot be read",
  "writes are refused"
})
class DamagedDatabaseTest {

  private static final int MESSAGES = 1_000;

  @TempDir Path data;

  private Path directory;

  @BeforeEach
  void name() {
    directory = data.resolve("db");
  }

  /// Each message is a write of its own, as on a node without much load.
  private InlineStore fill() {
    InlineStore store = open(directory).inline();
    for (int i = 0; i < MESSAGES; i++) {
      store.apply(List.of(message(i)), Source.REPLICA);
    }
    return store;
  }

  private static SignedRecord message(int number) {
    return RecordFactory.dialog(user(number % 50), user(50), "message " + number, NOW + number)
        .withHlc(Hlc.of(NOW + number, 0));
  }

  private static Store open(Path directory) {
    return Store.open(StoreOptions.at(directory), () -> Instant.ofEpochMilli(NOW + MESSAGES));
  }

  private static long messages(Store store) {
    return store.counts().of(Domain.MESSAGES);
  }

  private static List<String> verify(Path directory) {
    List<String> problems = new ArrayList<>();
    Verifier.verify(
        StoreOptions.at(directory),
        _ -> true,
        (place, problem) -> problems.add(place + " " + problem));
    return problems;
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "empty", "garbage", "MANIFEST-999999\n"})
  void a_database_that_has_disappeared_is_refused_at_every_start(String current)
      throws IOException {
    fill().close();
    Path file = directory.resolve("CURRENT");
    Files.delete(file);
    if (!current.equals("missing")) {
      Files.writeString(file, current.equals("empty") ? "" : current);
    }
    Map<String, Long> before = DamagedFiles.listing(directory);

    for (int start = 0; start < 3; start++) {
      assertThatThrownBy(() -> open(directory))
          .isInstanceOf(StoreException.class)
          .hasMessageContaining("is damaged")
          .hasMessageContaining("`parley repair --data " + data + "`");
      assertThatThrownBy(() -> verify(directory)).hasMessageContaining("is damaged");
    }
    assertThat(DamagedFiles.listing(directory)).isEqualTo(before);
  }

  @Test
  void a_killed_first_start_does_not_block_the_next_one() throws IOException {
    Files.createDirectories(directory);
    Files.write(directory.resolve("MANIFEST-000001"), new byte[10]);
    try (Store store = open(directory)) {
      assertThat(messages(store)).isZero();
    }
  }

  @Test
  void a_clean_stop_leaves_nothing_in_the_log() {
    fill().close();
    DamagedFiles.delete(directory, ".*\\.log");

    try (Store store = open(directory)) {
      assertThat(messages(store)).isEqualTo(MESSAGES);
      assertThat(store.reads().stats().warnings()).isEmpty();
    }
    assertThat(verify(directory)).isEmpty();
  }

  @Test
  void a_kill_loses_nothing_and_raises_no_warning() {
    fill().kill();
    assertThat(verify(directory)).isEmpty();
    try (Store again = open(directory)) {
      assertThat(messages(again)).isEqualTo(MESSAGES);
      assertThat(again.reads().stats().warnings()).isEmpty();
    }
    assertThat(DamagedFiles.files(directory, "damaged-logs.*")).isEmpty();
  }

  @Test
  void eight_changed_bytes_in_the_log_cost_one_write() {
    fill().kill();
    Path log = DamagedFiles.files(directory, ".*\\.log").getFirst();
    DamagedFiles.alter(log, (int) (log.toFile().length() / 3));

    assertThat(verify(directory)).singleElement().asString().contains("lacks writes");
    try (Store again = open(directory)) {
      assertThat(messages(again)).isEqualTo(MESSAGES - 1);
      assertThat(again.reads().stats().warnings())
          .singleElement()
          .returns(Warning.Code.RECORDS_MISSING, Warning::code)
          .extracting(Warning::detail)
          .asString()
          .startsWith("1 acknowledged");
    }
    assertThat(DamagedFiles.files(directory, "damaged-logs-1")).hasSize(1);
    // No index disagrees, but it is said until peers have brought back what is missing.
    assertThat(verify(directory)).singleElement().asString().contains("1 acknowledged");
  }

  /// RocksDB 11 never comes back from opening a log that ends in such a header.
  @ParameterizedTest
  @ValueSource(ints = {4, 5, 7, 12, 131})
  void garbage_at_the_end_of_the_log_does_not_prevent_the_start(int recordType) {
    fill().kill();
    byte[] noise = new byte[43];
    Arrays.fill(noise, (byte) 0x31);
    noise[6] = (byte) recordType;
    DamagedFiles.append(DamagedFiles.files(directory, ".*\\.log").getFirst(), noise);

    try (Store again = open(directory)) {
      assertThat(messages(again)).isEqualTo(MESSAGES);
      assertThat(again.reads().stats().warnings()).isEmpty();
    }
  }

  @Test
  void a_lost_log_is_reported_until_the_loss_is_accepted() {
    fill().kill();
    DamagedFiles.delete(directory, ".*\\.log");
    for (int start = 0; start < 2; start++) {
      try (Store again = open(directory)) {
        assertThat(again.reads().stats().warnings())
            .singleElement()
            .extracting(Warning::detail)
            .asString()
            .startsWith(MESSAGES + " acknowledged records are missing");
      }
    }

    Repair.acceptLoss(directory);
    try (Store again = open(directory)) {
      assertThat(again.reads().stats().warnings()).isEmpty();
    }
  }

  @Test
  void a_power_failure_may_lose_unsynced_writes() {
    fill().kill();
    assertThat(HighWaterMark.read(directory).records()).isEqualTo(MESSAGES);
    assertThat(HighWaterMark.read(directory, 1).records()).isZero();
  }

  @Test
  void a_truncated_manifest_is_refused_before_tables_are_deleted() throws IOException {
    open(directory).close();
    Path manifest = DamagedFiles.files(directory, "MANIFEST-.*").getFirst();
    fill().close();
    Path now = DamagedFiles.files(directory, "MANIFEST-.*").getFirst();
    long whole = Files.size(now);
    assertThat(now).isNotEqualTo(manifest);

    for (long length = whole - 1; length > 0; length -= 40) {
      DamagedFiles.truncate(now, length);
      Map<String, Long> before = DamagedFiles.listing(directory);
      assertThatThrownBy(() -> open(directory).close())
          .as("%s of %s bytes", length, whole)
          .hasMessageContaining("is damaged")
          .hasMessageNotContaining("another version")
          .hasMessageContaining("`parley repair --data " + data + "`");
      assertThat(DamagedFiles.listing(directory)).isEqualTo(before);
    }
  }

  @Test
  void damage_in_a_table_is_an_error_and_not_the_end_of_the_rows() {
    fill().close();
    DamagedFiles.alter(table("messages"), 20_000);

    try (InlineStore store = open(directory).inline()) {
      Database database = store.database();
      assertThatThrownBy(() -> count(database)).isInstanceOf(StoreException.class);
      assertThat(database.damage().warnings())
          .extracting(Warning::code)
          .containsExactly(Warning.Code.TABLE_DAMAGED);
    }
    assertThat(verify(directory)).anyMatch(problem -> problem.contains("parley repair"));
  }

  @Test
  void a_damaged_table_does_not_end_writes() {
    fill().close();
    DamagedFiles.alter(table("messages"), 20_000);

    for (int start = 0; start < 8; start++) {
      try (InlineStore store = open(directory).inline()) {
        assertThatThrownBy(() -> count(store.database())).isInstanceOf(StoreException.class);
        int number = MESSAGES + start;
        store.apply(List.of(message(number).withHlc(Hlc.of(NOW + number, 0))), Source.REPLICA);
      }
    }
    try (Store store = open(directory)) {
      assertThat(messages(store)).isEqualTo(MESSAGES + 8);
      assertThat(store.reads().stats().warnings())
          .extracting(Warning::code)
          .containsExactly(Warning.Code.TABLE_DAMAGED);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"messages", "seen_msg"})
  void a_peer_is_not_told_that_unreadable_records_do_not_exist(String column) {
    fill().close();
    DamagedFiles.alter(table(column), 20_000);
    try (InlineStore store = open(directory).inline()) {
      SyncQuery.Scan all = new SyncQuery.Scan(Domain.MESSAGES, Range.ALL, Integer.MAX_VALUE);
      assertThatThrownBy(() -> store.answer(all)).isInstanceOf(StoreException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"messages", "seen_msg"})
  void a_damaged_block_does_not_stop_the_expiry_of_other_messages(String column)
      throws RocksDBException {
    fill().close();
    DamagedFiles.alter(table(column), 20_000);
    try (TestStore store = new TestStore(directory)) {
      store.nowMs += 40 * Hlc.DAY_MS;
      assertThat(store.writes.expire(MESSAGES + 1)).isEqualTo(MESSAGES);
      assertThat(store.counts.total()).isLessThan(MESSAGES / 4);
    }
  }

  @Test
  void a_damaged_index_costs_no_record() {
    fill().close();
    DamagedFiles.alter(table("seen_msg"), 20_000);
    assertThat(verify(directory))
        .anyMatch(problem -> problem.contains("run `parley repair --data"));

    assertThat(Store.repair(StoreOptions.at(directory), false, _ -> {})).isTrue();
    try (Store store = open(directory)) {
      assertThat(messages(store)).isEqualTo(MESSAGES);
    }
    assertThat(verify(directory)).isEmpty();
  }

  @Test
  void after_a_compaction_has_met_damage_a_restart_takes_writes_again() {
    fill().close();
    DamagedFiles.alter(table("messages"), 20_000);
    SignedRecord next = message(MESSAGES);
    try (InlineStore store = open(directory).inline()) {
      store.apply(List.of(message(MESSAGES + 1)), Source.REPLICA);
      assertThatThrownBy(() -> store.database().compact()).hasMessageContaining(".sst");
    }
    try (InlineStore store = open(directory).inline()) {
      store.apply(List.of(next), Source.REPLICA);
      assertThat(store.database().damage().warnings())
          .extracting(Warning::code)
          .containsExactly(Warning.Code.TABLE_DAMAGED);
    }
  }

  @Test
  void writes_stop_when_the_files_are_moved_away_and_resume_when_they_are_back()
      throws IOException {
    try (Store store = open(directory)) {
      StoreHealth health = new StoreHealth();
      DiskGuard disk = new DiskGuard(StoreOptions.at(directory), store.database(), health);
      disk.check();
      assertThat(disk.mayWrite()).isTrue();

      Files.move(directory, data.resolve("moved"));
      disk.check();
      assertThat(disk.mayWrite()).isFalse();
      assertThat(health.reason()).contains("were moved, deleted or replaced");

      Files.move(data.resolve("moved"), directory);
      disk.check();
      assertThat(disk.mayWrite()).isTrue();
    }
  }

  private static int count(Database database) {
    int count = 0;
    try (org.rocksdb.RocksIterator rows = database.scan(Column.MESSAGES)) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        count++;
      }
    }
    return count;
  }

  private Path table(String column) {
    try (Database database = Database.openReadOnly(StoreOptions.at(directory), Column.LAYOUT)) {
      return database.tables().entrySet().stream()
          .filter(table -> table.getValue().equals(column))
          .map(table -> directory.resolve(table.getKey()))
          .findFirst()
          .get();
    }
  }
}
