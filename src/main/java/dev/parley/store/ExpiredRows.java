package dev.parley.store;

import dev.parley.protocol.Domain;
import dev.parley.protocol.Hlc;
import dev.parley.store.db.Database;
import dev.parley.store.rows.Column;
import dev.parley.store.rows.Keys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.RocksIterator;

/** Finds the oldest rows of one domain in the timeline. For the writer's thread. */
final class ExpiredRows {
  private final Database database;
  private final Domain domain;

  /** The last row that was found; none is before it. Null if unknown. */
  private byte[] cursor;

  ExpiredRows(Database database, Domain domain) {
    this.database = database;
    this.domain = domain;
  }

  /** The keys of the oldest rows before the cutoff. The caller deletes them, or rewinds. */
  List<byte[]> next(long cutoffMs, int limit) {
    byte[] end = Keys.timelineAt(domain, Hlc.of(cutoffMs, 0));
    List<byte[]> found = new ArrayList<>();
    try (RocksIterator rows = database.scan(Column.TIMELINE)) {
      rows.seek(cursor == null ? Keys.timelineAt(domain, 0) : cursor);
      for (; rows.isValid() && found.size() < limit; rows.next()) {
        byte[] row = rows.key();
        if (Arrays.compareUnsigned(row, end) >= 0) {
          break;
        }
        found.add(row);
        cursor = row;
      }
    }
    return found;
  }

  /** Notes a new record. It can be older than deleted ones if the clock was set back. */
  void stored(long hlc) {
    if (cursor != null && hlc <= Keys.longAt(cursor, 1)) {
      rewind();
    }
  }

  /** Lets the next search begin at the oldest row. */
  void rewind() {
    cursor = null;
  }
}
