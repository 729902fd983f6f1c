package dev.parley.node.store.retention;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.Keys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Finds the oldest rows of an index whose keys are `first[1] time[8] id[32]`. Confined to the
/// writer's thread.
final class ExpiredRows {

  private final Database database;
  private final Column column;
  private final byte first;

  /// The last row that the expiry scan has returned or skipped.
  private byte @Nullable [] cursor;

  ExpiredRows(Database database, Column column, int first) {
    this.database = database;
    this.column = column;
    this.first = (byte) first;
  }

  /// The keys of the oldest rows before a time. The caller deletes them, or rewinds.
  List<byte[]> next(long before, int limit) {
    return next(before, limit, _ -> true);
  }

  /// Returns the oldest rows that pass a filter. The others are skipped until the next rewind.
  List<byte[]> next(long before, int limit, Predicate<byte[]> filter) {
    byte[] end = at(before);
    List<byte[]> found = new ArrayList<>();
    try (RocksIterator rows = database.scan(column)) {
      rows.seek(cursor == null ? at(0) : cursor);
      for (; rows.isValid() && found.size() < limit; rows.next()) {
        byte[] row = rows.key();
        if (Arrays.compareUnsigned(row, end) >= 0) {
          break;
        }
        if (filter.test(row)) {
          found.add(row);
        }
        cursor = row;
      }
    }
    return found;
  }

  private byte[] at(long time) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(first).putLong(time).array();
  }

  /// Notes a new record. It can be older than deleted ones if the clock was set back.
  void stored(long time) {
    if (cursor != null && time <= Keys.longAt(cursor, 1)) {
      rewind();
    }
  }

  /// Resets the search to the oldest row.
  void rewind() {
    cursor = null;
  }
}
