package dev.parley.node.store.purge;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Keys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.rocksdb.RocksDBException;

/// How many purged records may still be in the database's files, where only a compaction removes
/// them. The number is stored, so a compaction that was due before a crash is due after it.
public final class PurgedRows {

  private static final byte[] KEY = "purged".getBytes(StandardCharsets.US_ASCII);

  private PurgedRows() {}

  public static long count(Database database) {
    byte[] stored = database.metadata(KEY);
    return stored == null ? 0 : Keys.longAt(stored, 0);
  }

  /// Adjusts the count of purged records that await compaction. Confined to the writer's thread.
  public static void add(Database database, long records) throws RocksDBException {
    if (records != 0) {
      long sum = count(database) + records;
      database.metadata(KEY, ByteBuffer.allocate(Long.BYTES).putLong(sum).array());
    }
  }
}
