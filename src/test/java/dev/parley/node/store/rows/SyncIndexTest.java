package dev.parley.node.store.rows;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.parley.ExpectedErrors;
import dev.parley.OwnJvm;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.DamagedFiles;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.slf4j.LoggerFactory;

/// Trees and counts are saved, replayed at the start, and rebuilt if their copy is unusable.
@Tag("slow")
@OwnJvm("it reads the log, and opens copies of a crashed database")
@ExpectedErrors("is damaged")
class SyncIndexTest {

  private final Logger logger = (Logger) LoggerFactory.getLogger(SyncIndex.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @TempDir Path directory;

  private TestStore store;
  private int written;

  /// What a node would tell its peers.
  private record Told(List<Bytes> roots, long records, List<RangeDigest> digests) {}

  @BeforeEach
  void open() {
    log.start();
    logger.addAppender(log);
    store = new TestStore(directory.resolve("db"));
  }

  @AfterEach
  void close() {
    logger.detachAppender(log);
    store.close();
  }

  @Test
  void a_start_after_a_crash_replays_only_the_journal_and_reads_no_record() {
    write(SyncIndex.TRUNCATE_AFTER + 1_024 + SyncIndex.CHECKPOINT_AFTER);
    write(10);
    Told before = told();
    assertThat(journalBytes()).isBetween(1L, 100L * 1_500);
    store.damage(Column.SEEN_MSG, firstKey(Column.SEEN_MSG), null);
    restart(DamagedFiles.killed(directory.resolve("db"), directory.resolve("killed")));
    assertThat(told()).isEqualTo(before);
    assertThat(log.list).isEmpty();
  }

  @Test
  void changes_before_and_after_a_restart_are_all_saved() {
    for (int round = 0; round < 4; round++) {
      write(200);
      restart(directory.resolve("db"));
    }
    assertThat(store.counts.total()).isEqualTo(800);
    assertThat(store.verify()).isEmpty();
  }

  @Test
  void a_copy_without_its_header_is_rebuilt() {
    write(2_000);
    store.damage(Column.DIGESTS, DigestKeys.HEADER, null);
    assertRebuilt(told(), "the header is missing");
  }

  @Test
  void a_copy_in_the_previous_format_is_rebuilt_and_is_not_trusted_before() {
    write(2_000);
    Told before = told();
    store.damage(Column.DIGESTS, DigestKeys.HEADER, new byte[6 * Long.BYTES]);
    byte[] key = DigestKeys.block(Domain.MESSAGES, Range.ALL.block());
    store.damage(Column.DIGESTS, key, new byte[store.database.get(Column.DIGESTS, key).length]);

    SyncIndex.ReadOnly index = SyncIndex.read(store.database);
    assertThat(index.root(Domain.MESSAGES).hash())
        .isEqualTo(before.roots().get(Domain.MESSAGES.ordinal()));
    assertThat(index.counts().total()).isEqualTo(2_000);
    assertRebuilt(before, "another version");
  }

  @Test
  void a_copy_with_a_gap_in_its_journal_is_rebuilt() {
    write(1_980);
    write(10);
    write(10);
    store.damage(Column.DIGESTS, DigestKeys.journal(2), null);
    assertRebuilt(told(), "an entry of the journal is missing");
  }

  @Test
  void a_copy_with_a_damaged_table_is_rebuilt_and_needs_no_repair() throws RocksDBException {
    write(2_000);
    Told before = told();
    store.database.flush();
    String table =
        store.database.tables().entrySet().stream()
            .filter(one -> one.getValue().equals(Column.DIGESTS.columnName()))
            .map(Map.Entry::getKey)
            .max(Comparator.naturalOrder())
            .orElseThrow();
    Path file = directory.resolve("db").resolve(table);
    DamagedFiles.alter(file, (int) file.toFile().length() / 2);
    assertRebuilt(before, "cannot read");
    assertThat(store.database.damage().warnings()).isEmpty();
    assertThat(file).doesNotExist();
  }

  @Test
  void verify_reports_a_copy_that_differs_from_the_records() {
    write(2_000);
    byte[] key = firstKey(Column.DIGESTS);
    byte[] row = store.database.get(Column.DIGESTS, key);
    row[row.length - 1]++;
    row[Long.BYTES - 1]++;
    store.damage(Column.DIGESTS, key, row);
    byte[] header = store.database.get(Column.DIGESTS, DigestKeys.HEADER);
    header[header.length - 1]++;
    store.damage(Column.DIGESTS, DigestKeys.HEADER, header);
    assertThat(store.verify())
        .anyMatch(problem -> problem.contains("another count of file"))
        .anyMatch(problem -> problem.contains("differs from the records"));
  }

  private void assertRebuilt(Told before, String reason) {
    restart(directory.resolve("db"));
    assertThat(told()).isEqualTo(before);
    assertThat(log.list.getFirst().getFormattedMessage())
        .contains(reason, "rebuilt from about 2000 records");
    assertThat(store.verify()).isEmpty();
    log.list.clear();
    write(10);
    restart(directory.resolve("db"));
    assertThat(store.counts.total()).isEqualTo(before.records() + 10);
    assertThat(log.list).isEmpty();
  }

  private void restart(Path at) {
    store.close();
    store = new TestStore(at);
  }

  private Told told() {
    Range day = Range.ofMs(RecordFactory.NOW - Hlc.DAY_MS, RecordFactory.NOW);
    return new Told(
        store.roots(),
        store.counts.total(),
        store.index.tree(Domain.MESSAGES).digests(day.split()));
  }

  private void write(int records) {
    List<Message> batch = new ArrayList<>();
    for (int i = 0; i < records; i++) {
      long ms = RecordFactory.NOW - Hlc.DAY_MS + 1_000L * written;
      batch.add(
          RecordFactory.dialog(
                  RecordFactory.user(1), RecordFactory.user(2), "text " + written++, ms)
              .withHlc(Hlc.of(ms, 0)));
      if (batch.size() == 1_024 || i == records - 1) {
        store.apply(batch, Source.REPLICA);
        batch.clear();
      }
    }
  }

  private byte[] firstKey(Column column) {
    try (RocksIterator rows = store.database.scan(column)) {
      rows.seekToFirst();
      return rows.key();
    }
  }

  private long journalBytes() {
    long bytes = 0;
    try (RocksIterator rows = store.database.scan(Column.DIGESTS)) {
      for (rows.seek(DigestKeys.journal(0)); rows.isValid(); rows.next()) {
        bytes += rows.value().length;
      }
    }
    return bytes;
  }
}
