package dev.parley.node.store.read;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.SyncResponse;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.write.RecordTable;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import java.util.ArrayList;
import java.util.List;

/// Reads encoded records by key, in the given order, up to a number of bytes but at least one. It
/// reads several at once, which takes half the time.
final class RecordReader {

  private static final int BATCH_SIZE = 64;

  private final Database database;
  private final RecordTable table;
  private final int maxBytes;
  private final PurgeFilter purged;
  private final List<Hash> unread = new ArrayList<>();
  private final List<byte[]> records = new ArrayList<>();
  private int asked;
  private int bytes;
  private long hiddenBytes;
  private boolean cut;

  RecordReader(Database database, Domain domain, int maxBytes, PurgeFilter purged) {
    this.purged = purged;
    this.database = database;
    this.table = RecordTable.of(domain);
    this.maxBytes = maxBytes;
  }

  /// Adds a key, whose record may be missing; false if the limit is reached.
  boolean add(Hash key) {
    asked++;
    unread.add(key);
    if (unread.size() == BATCH_SIZE) {
      read();
    }
    return !cut;
  }

  /// Returns the number of requested keys.
  int asked() {
    return asked;
  }

  SyncResponse.Records toAnswer() {
    read();
    return new SyncResponse.Records(records, cut && !records.isEmpty());
  }

  private void read() {
    if (!cut && !unread.isEmpty()) {
      readAll();
    }
    unread.clear();
  }

  private void readAll() {
    List<byte[]> keys = unread.stream().map(Hash::view).toList();
    List<byte[]> entries = database.getAll(Column.seen(table.domain()), keys);
    List<byte[]> rowKeys = new ArrayList<>(entries.size());
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i) != null) {
        rowKeys.add(table.rowKey(unread.get(i), IndexEntry.of(entries.get(i))));
      }
    }
    List<byte[]> values = database.getAll(table.column(), rowKeys);
    for (int i = 0; i < values.size() && !cut; i++) {
      byte[] value = values.get(i);
      if (value == null) {
        continue;
      }
      if (purged.isHiding() && purged.hides(requireNonNull(table.decode(rowKeys.get(i), value)))) {
        // Purged records count towards the byte limit, or one response could scan a whole flood.
        // The peer gets the later records once these are deleted.
        hiddenBytes += value.length;
        cut = hiddenBytes > maxBytes;
      } else {
        take(table.encoded(rowKeys.get(i), value));
      }
    }
  }

  private void take(byte[] record) {
    if (!records.isEmpty() && bytes + record.length > maxBytes) {
      cut = true;
      return;
    }
    records.add(record);
    bytes += record.length;
  }
}
