package dev.parley.node.store.retention;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.Repair;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.db.TableFile;
import dev.parley.node.store.purge.PurgedRows;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.Keys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.RocksDBException;

/// The disk space that deleted messages still take, and the compaction that frees it. The amount is
/// stored in the database, so a compaction that was due before a crash is due after it.
///
/// Every table holds some messages of every day, so freeing one day rewrites nearly all tables.
/// That is why the waste may grow to a share of the store first.
public final class ReclaimableSpace {

  private static final byte[] KEY = "waste".getBytes(StandardCharsets.US_ASCII);

  private static final String TABLE_BYTES = "rocksdb.live-sst-files-size";

  /// The size up to which rewriting a store takes only minutes.
  private static final long LARGE_STORE_BYTES = 32L << 30;

  /// A smaller store may waste a 50th of its size: less than one day of the default retention.
  private static final int SMALL_STORE_DIVISOR = 50;

  private static final int LARGE_STORE_DIVISOR = 8;

  /// The columns in which expiry deletes rows.
  private static final List<Column> COLUMNS =
      List.of(
          Column.MESSAGES,
          Column.TIMELINE,
          Column.SEEN_MSG,
          Column.DIRECTIVES,
          Column.USER_INBOX,
          Column.FILES,
          Column.SEEN_FILE);

  private ReclaimableSpace() {}

  /// The estimated size of the messages that were deleted since the last compaction.
  public static long bytes(Database database) {
    byte[] stored = database.metadata(KEY);
    return stored == null ? 0 : Keys.longAt(stored, 0);
  }

  /// Adjusts the persisted amount of reclaimable space. Confined to the writer's thread.
  public static void add(Database database, long bytes) throws RocksDBException {
    if (bytes != 0) {
      long sum = bytes(database) + bytes;
      database.metadata(KEY, ByteBuffer.allocate(Long.BYTES).putLong(sum).array());
    }
  }

  /// Whether the reclaimable space justifies compacting a store of this size.
  public static boolean isTooMuch(long wasteBytes, long storeBytes) {
    int divisor = storeBytes <= LARGE_STORE_BYTES ? SMALL_STORE_DIVISOR : LARGE_STORE_DIVISOR;
    return wasteBytes > storeBytes / divisor;
  }

  /// Compacts the tables that hold deleted rows. Blocks, while reads and writes continue. Damaged
  /// columns are left out: a compaction that fails at the damage would stop all writes.
  ///
  /// @param stopped ends the work early; a running compaction must be aborted, too
  public static void free(Database database, BooleanSupplier stopped) throws RocksDBException {
    // A purge deletes rows in all columns.
    List<Column> columns = PurgedRows.count(database) > 0 ? List.of(Column.values()) : COLUMNS;
    database.flush();
    for (Column column : columns) {
      compact(database, column, BottommostLevelCompaction.kIfHaveCompactionFilter, stopped);
    }
  }

  /// Compacts all tables, including the last level.
  ///
  /// @param percent receives the progress before each column family
  /// @throws StoreException if a corrupt column family was skipped
  public static void freeAll(Database database, BooleanSupplier stopped, IntConsumer percent)
      throws RocksDBException {
    database.flush();
    long all = Math.max(1, database.property(TABLE_BYTES));
    long done = 0;
    for (Column column : Column.values()) {
      percent.accept((int) Math.min(99, 100 * done / all));
      done += database.property(column, TABLE_BYTES);
      compact(database, column, BottommostLevelCompaction.kForceOptimized, stopped);
    }
    if (!database.damage().columns().isEmpty()) {
      throw new StoreException(
          "damaged tables were left as they are: stop the node and run "
              + Repair.command(database.directory()));
    }
  }

  private static void compact(
      Database database, Column column, BottommostLevelCompaction last, BooleanSupplier stopped)
      throws RocksDBException {
    findDamage(database, column, stopped);
    if (stopped.getAsBoolean() || database.damage().columns().contains(column.columnName())) {
      return;
    }
    try (CompactRangeOptions options = new CompactRangeOptions()) {
      // Run alongside automatic compactions, and start without waiting for them.
      options.setExclusiveManualCompaction(false).setAllowWriteStall(true);
      options.setBottommostLevelCompaction(last);
      database.rocks().compactRange(database.handle(column), null, null, options);
    }
  }

  private static void findDamage(Database database, Column column, BooleanSupplier stopped) {
    for (Map.Entry<String, String> table : database.tables().entrySet()) {
      if (table.getValue().equals(column.columnName()) && !stopped.getAsBoolean()) {
        try {
          TableFile.verify(database.directory().resolve(table.getKey()));
        } catch (RocksDBException e) {
          // Ignores a table that another compaction has just removed.
          database.damaged(e);
        }
      }
    }
  }
}
