package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.RocksDBException;

/// A batch's changes to the reference counts of tombstones; see [DirectiveRows].
final class EraserCounts {

  private final Database database;
  private final Map<Bytes, Long> changes = new HashMap<>();

  EraserCounts(Database database) {
    this.database = database;
  }

  void add(byte[] key, long change) {
    changes.merge(Bytes.of(key), change, Long::sum);
  }

  /// Adds the new rows to the batch, just before it is written.
  void addTo(Batch batch) throws RocksDBException {
    for (Map.Entry<Bytes, Long> change : changes.entrySet()) {
      byte[] key = change.getKey().view();
      // A corrupt table must not fail the whole batch. Its repair counts again.
      byte[] stored = database.getReadable(Column.DIRECTIVES, List.of(key)).getFirst();
      long count = (stored == null ? 0 : Keys.longAt(stored, 0)) + change.getValue();
      if (count > 0) {
        batch.put(Column.DIRECTIVES, key, ByteBuffer.allocate(Long.BYTES).putLong(count).array());
      } else {
        batch.delete(Column.DIRECTIVES, key);
      }
    }
  }

  void clear() {
    changes.clear();
  }
}
