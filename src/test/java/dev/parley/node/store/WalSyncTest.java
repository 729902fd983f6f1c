package dev.parley.node.store;

import static dev.parley.Wait.await;
import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.Durability;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.rows.Column;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.DBOptions;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

/// Killing a process reveals no missing fsync, because the page cache survives. So this test reads
/// RocksDB's own count of WAL syncs.
class WalSyncTest {

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private Statistics statistics;
  private Database database;
  private RunningStore running;

  private void open(Durability durability) {
    StoreOptions options =
        OptionsEditor.with(StoreOptions.at(directory.resolve("store")), "durability", durability);
    database = Database.open(options, Column.LAYOUT, this::enableStatistics);
    running = new RunningStore(vertx, new TestStore(database, NOW), options, 1);
  }

  @AfterEach
  void close() {
    await(vertx.close());
    database.close();
    statistics.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"INTERVAL", "ALWAYS"})
  void the_wal_is_synced_after_a_write_that_nobody_waits_for(Durability durability) {
    open(durability);
    // This write is synced at once, and with it whatever the start has written.
    await(
        running.submit(
            Source.LOCAL, true, RecordFactory.create(user(1), 1, ChatKind.GROUP, "title", NOW)));
    long before = walSyncs();

    await(
        running.submit(
            Source.LOCAL, false, RecordFactory.create(user(1), 2, ChatKind.GROUP, "title", NOW)));

    await().until(() -> walSyncs() > before);
  }

  @ParameterizedTest
  @EnumSource(names = {"INTERVAL", "ALWAYS"})
  void the_wal_is_synced_before_each_durable_write_is_acknowledged(Durability durability) {
    open(durability);
    AtomicLong syncsAtReply = new AtomicLong();
    // The interceptor runs on the writer's thread, so it cannot see a sync that follows the reply.
    vertx
        .eventBus()
        .addOutboundInterceptor(delivery -> {
          if (delivery.body() instanceof Outcomes) {
            syncsAtReply.set(walSyncs());
          }
          delivery.next();
        });

    for (int i = 0; i < 3; i++) {
      long before = walSyncs();
      SignedRecord record = RecordFactory.create(user(1), i, ChatKind.GROUP, "title", NOW);
      await(running.submit(Source.LOCAL, true, record));
      assertThat(syncsAtReply).hasValueGreaterThan(before);
    }
  }

  private void enableStatistics(DBOptions options) {
    statistics = new Statistics();
    options.setStatistics(statistics);
  }

  private long walSyncs() {
    return statistics.getTickerCount(TickerType.WAL_FILE_SYNCED);
  }
}
