package dev.parley.node.store.retention;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.clock.Hlc;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.rocksdb.RocksDBException;

/// Counts the messages that were deleted by a timer or by their authors, and that the tables may
/// still hold. Their chat keys never expire, so a compaction must remove them from the disk, and
/// from later backups, however little space that frees. Confined to the writer's thread.
public final class RetractedMessages {

  private static final byte[] COUNT = "retracted".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] COMPACTED_AT = "compacted".getBytes(StandardCharsets.US_ASCII);

  /// The minimum time between compactions for this reason, each of which rewrites most tables.
  private static final long INTERVAL_MS = Hlc.DAY_MS;

  private RetractedMessages() {}

  public static long count(Database database) {
    return read(database, COUNT);
  }

  public static void add(Database database, long messages) throws RocksDBException {
    if (messages != 0) {
      write(database, COUNT, count(database) + messages);
    }
  }

  public static boolean isCompactionDue(Database database, long nowMs) {
    return count(database) > 0 && Math.abs(nowMs - read(database, COMPACTED_AT)) >= INTERVAL_MS;
  }

  /// Records a finished compaction, given the count and the time at its start.
  public static void compacted(Database database, long messages, long startedMs)
      throws RocksDBException {
    if (messages != 0) {
      add(database, -messages);
      write(database, COMPACTED_AT, startedMs);
    }
  }

  private static long read(Database database, byte[] key) {
    byte[] stored = database.metadata(key);
    return stored == null ? 0 : Keys.longAt(stored, 0);
  }

  private static void write(Database database, byte[] key, long value) throws RocksDBException {
    database.metadata(key, ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }
}
