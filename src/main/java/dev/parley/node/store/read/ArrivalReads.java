package dev.parley.node.store.read;

import dev.parley.node.bus.Query;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.rows.Arrival;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Visibility;
import dev.parley.node.store.write.RecordTable;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads the records of all users in the order in which they reached the node.
final class ArrivalReads {

  static final int MAX_ARRIVALS_PER_PAGE = 2_048;

  /// A page ends after the record that reaches this size.
  static final int MAX_CONTENT_BYTES_PER_PAGE = 512 * 1024;

  private final Database database;
  private final PurgeFilter purged;

  ArrivalReads(Database database, PurgeFilter purged) {
    this.database = database;
    this.purged = purged;
  }

  Query.Arrivals.Page page(Query.Arrivals asked) {
    String after = asked.after();
    // Read the cursor's own row in the same scan, to detect a concurrent truncation of the log.
    List<Arrival> arrivals = new ArrayList<>();
    long number = after == null ? 0 : Arrival.numberIn(after);
    if (number >= 0) {
      ArrivalLog.after(database, number - 1, 1 + MAX_ARRIVALS_PER_PAGE, arrivals::add);
    }
    boolean isCursorInLog =
        !arrivals.isEmpty() && (after == null || after.equals(cursorOf(arrivals.getFirst())));
    if (!isCursorInLog) {
      return new Query.Arrivals.Page(List.of(), null, false);
    }
    Map<Hash, Query.Arrivals.Entry> entries = new LinkedHashMap<>();
    int next = after == null ? 0 : 1;
    for (long bytes = 0; next < arrivals.size() && bytes < MAX_CONTENT_BYTES_PER_PAGE; next++) {
      Arrival arrival = arrivals.get(next);
      SignedRecord record = arrival.isRestamping() ? null : record(arrival);
      if (record != null) {
        bytes += record.contentBytes();
        if (!purged.hides(record)) {
          boolean isHidden =
              record instanceof Message message && !Visibility.mayWrite(database, message);
          entries.putIfAbsent(
              record.key(), new Query.Arrivals.Entry(record, cursorOf(arrival), isHidden));
        }
      }
    }
    boolean more = next < arrivals.size() || next > MAX_ARRIVALS_PER_PAGE;
    return new Query.Arrivals.Page(
        List.copyOf(entries.values()), cursorOf(arrivals.get(next - 1)), more);
  }

  private String cursorOf(Arrival arrival) {
    return arrival.exportCursor(database);
  }

  /// The record that is now stored under the key of an arrival; null if it was deleted.
  private @Nullable SignedRecord record(Arrival arrival) {
    RecordTable table = RecordTable.of(arrival.domain());
    // Between the two reads, a copy with an earlier HLC timestamp may move a message to another
    // row.
    for (int attempt = 0; attempt < 2; attempt++) {
      byte[] seen = database.get(Column.seen(arrival.domain()), arrival.key().view());
      if (seen == null) {
        return null;
      }
      byte[] key = table.rowKey(arrival.key(), IndexEntry.of(seen));
      byte[] value = database.get(table.column(), key);
      if (value != null) {
        return table.decode(key, value);
      }
    }
    return null;
  }
}
