package dev.parley.node.store.rows;

import dev.parley.base.BoundedMap;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.Address;
import java.util.HashMap;
import java.util.Map;
import org.rocksdb.RocksDBException;

/// How a [Batch] changes the bytes that each author stores.
final class AuthorChanges {

  private static final byte[] NOTHING = {};

  private static final int CACHED_AUTHORS = 10_000;

  private final AuthorBytes stored;

  /// The stored sums of recent authors. A lookup in the memtable is slow, since that keeps every
  /// version of a sum.
  private final Map<Address, Long> sums = new BoundedMap<>(CACHED_AUTHORS);

  private Map<Address, Long> changes = new HashMap<>();

  AuthorChanges(Database database) {
    stored = new AuthorBytes(database);
  }

  void add(Address author, long bytes) {
    changes.merge(author, bytes, Long::sum);
  }

  /// The bytes of an author when the batch is written.
  long bytesOf(Address author) {
    return sums.computeIfAbsent(author, stored::of) + changes.getOrDefault(author, 0L);
  }

  /// Adds the new sums to the batch, so that they are written atomically with the records.
  void addTo(Batch batch) throws RocksDBException {
    long total = 0;
    try {
      for (Map.Entry<Address, Long> change : changes.entrySet()) {
        total += change.getValue();
        if (change.getValue() != 0) {
          change(batch, change.getKey(), change.getValue());
        }
      }
      if (total != 0) {
        long after = Math.max(0, stored.total() + total);
        if (after == 0) {
          batch.delete(Column.AUTHORS, AuthorKeys.TOTAL);
        } else {
          batch.put(Column.AUTHORS, AuthorKeys.TOTAL, AuthorKeys.value(after));
        }
      }
    } catch (StoreException damaged) {
      // A corrupt usage counter must not stop writes. It has raised a warning, and a repair
      // recomputes it.
    }
  }

  private void change(Batch batch, Address author, long change) throws RocksDBException {
    long before = sums.computeIfAbsent(author, stored::of);
    long after = Math.max(0, before + change);
    sums.put(author, after);
    boolean moves = AuthorKeys.sizeClass(before) != AuthorKeys.sizeClass(after);
    if (moves && before > 0) {
      batch.delete(Column.AUTHORS, AuthorKeys.rank(author, before));
    }
    if (after == 0) {
      batch.delete(Column.AUTHORS, AuthorKeys.bytes(author));
      return;
    }
    batch.put(Column.AUTHORS, AuthorKeys.bytes(author), AuthorKeys.value(after));
    if (moves) {
      batch.put(Column.AUTHORS, AuthorKeys.rank(author, after), NOTHING);
    }
  }

  /// Clears the cache after a failed write, whose sums it may contain.
  void forget() {
    sums.clear();
  }

  void clear() {
    if (!changes.isEmpty()) {
      // Replace the map, since one that was once large stays slow to clear and iterate.
      changes = new HashMap<>();
    }
  }
}
