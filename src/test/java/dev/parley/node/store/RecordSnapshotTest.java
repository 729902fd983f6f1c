package dev.parley.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.read.RecordSnapshot;
import dev.parley.node.store.rows.Column;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;

@Tag("slow")
class RecordSnapshotTest {

  private static final int TABLES = 24;

  @TempDir private Path directory;

  private StoreOptions options;
  private InlineStore store;

  @BeforeEach
  void open() {
    options = StoreOptions.at(directory.resolve("db"));
    store = Store.open(options, () -> Instant.ofEpochMilli(RecordFactory.NOW + 1_000)).inline();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void write(int number) {
    long ts = RecordFactory.NOW + number;
    Message message =
        RecordFactory.dialog(RecordFactory.user(0), RecordFactory.user(1), "" + number, ts);
    store.apply(List.of(message.withHlc(Hlc.of(ts, 0))), Source.REPLICA);
  }

  private void writeTables() {
    try {
      for (int i = 0; i < TABLES; i++) {
        write(i);
        store.database().flush();
      }
    } catch (RocksDBException e) {
      throw new AssertionError(e);
    }
  }

  private static void assertFirstMessages(RecordSnapshot snapshot, long count) {
    List<Integer> numbers = new ArrayList<>();
    snapshot.forEach(record -> numbers.add(Integer.valueOf(((Message) record).text())));
    assertThat(numbers).isEqualTo(IntStream.range(0, (int) count).boxed().toList());
  }

  @Test
  void a_snapshot_stays_the_same_while_the_node_writes_and_deletes_tables() throws Exception {
    store
        .database()
        .rocks()
        .setOptions(
            store.database().handle(Column.MESSAGES),
            MutableColumnFamilyOptions.builder().setDisableAutoCompactions(true).build());
    writeTables();
    write(TABLES);

    try (RecordSnapshot snapshot = RecordSnapshot.open(options)) {
      write(TABLES + 1);
      store.database().compact();

      assertFirstMessages(snapshot, TABLES + 1);
    }
  }

  @Test
  void a_snapshot_that_is_opened_while_the_node_flushes_has_no_gap() {
    CompletableFuture<Void> writing = CompletableFuture.runAsync(this::writeTables);
    try {
      while (!writing.isDone()) {
        try (RecordSnapshot snapshot = RecordSnapshot.open(options)) {
          assertFirstMessages(snapshot, snapshot.count());
        }
      }
    } finally {
      writing.join();
    }
  }
}
