package dev.parley.node.store.db;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.store.inbox.DialogRows;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.protocol.Hash;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/// A table whose index and filter have many partitions, and do not fit in the cache.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargeTablesTest {

  private static final int CHATS = 10_000;
  private static final int MESSAGES_OF_CHAT = 6;

  private final Random random = new Random(1);
  private final List<Hash> chats = new ArrayList<>();
  private Database database;

  @BeforeAll
  void fill(@TempDir Path directory) throws RocksDBException {
    StoreOptions options = StoreOptions.at(directory);
    try (Database filled = Database.open(options, Column.LAYOUT);
        WriteBatch rows = new WriteBatch()) {
      for (int i = 0; i < CHATS; i++) {
        chats.add(hash());
        for (int hlc = 1; hlc <= MESSAGES_OF_CHAT; hlc++) {
          byte[] key = MessageKeys.message(MessageKeys.dialog(chats.get(i)), hlc, hash());
          rows.put(filled.handle(Column.MESSAGES), key, new byte[100]);
        }
      }
      filled.write(rows, 0);
      filled.compact();
    }
    database = Database.open(OptionsEditor.with(options, "cacheBytes", 16_384L), Column.LAYOUT);
  }

  @AfterAll
  void close() {
    database.close();
  }

  @Test
  void a_lookup_reads_a_small_part_of_the_filter() {
    int lookups = 100;
    try {
      database.rocks().setPerfLevel(PerfLevel.ENABLE_COUNT);
      PerfContext counts = database.rocks().getPerfContext();
      counts.reset();
      for (int i = 0; i < lookups; i++) {
        database.get(Column.MESSAGES, MessageKeys.message(MessageKeys.dialog(hash()), 1, hash()));
      }
      assertThat(counts.getBlockReadByte() / lookups).isLessThan(16_384);
    } finally {
      database.rocks().setPerfLevel(PerfLevel.DISABLE);
    }
  }

  @Test
  void the_latest_message_of_a_chat_is_found_also_at_the_edge_of_a_partition() {
    try (RocksIterator rows = database.within(Column.MESSAGES)) {
      assertThat(chats)
          .allMatch(chat ->
              DialogRows.seekLatest(rows, chat)
                  && MessageKeys.hlcOf(rows.key()) == MESSAGES_OF_CHAT);
    }
  }

  @Test
  void a_repair_reads_all_rows_of_the_table() throws RocksDBException {
    AtomicInteger rows = new AtomicInteger();
    for (Map.Entry<String, String> table : database.tables().entrySet()) {
      if (table.getValue().equals(Column.MESSAGES.columnName())) {
        Path file = database.directory().resolve(table.getKey());
        TableFile.verify(file);
        try (TableFile opened = TableFile.open(file)) {
          assertThat(opened.each((_, _) -> rows.incrementAndGet())).isZero();
        }
      }
    }
    assertThat(rows).hasValue(CHATS * MESSAGES_OF_CHAT);
  }

  private Hash hash() {
    byte[] bytes = new byte[Hash.LENGTH];
    random.nextBytes(bytes);
    return Hash.of(bytes);
  }
}
