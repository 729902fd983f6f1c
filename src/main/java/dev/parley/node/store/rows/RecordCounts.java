package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.protocol.records.Domain;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.rocksdb.RocksIterator;

/// The number of records in each domain. Any thread may read; only the writer's thread adds.
public final class RecordCounts {

  private final AtomicLongArray counts = new AtomicLongArray(Domain.values().length);

  RecordCounts() {}

  /// Counts the stored records one by one.
  ///
  /// @param progress receives counts of processed records
  static RecordCounts scan(Database database, LongConsumer progress) {
    RecordCounts scanned = new RecordCounts();
    for (Domain domain : Domain.values()) {
      try (RocksIterator rows = database.scanOnce(Column.seen(domain))) {
        for (rows.seekToFirst(); rows.isValid(); rows.next()) {
          scanned.add(domain, 1);
          progress.accept(1);
        }
      }
    }
    return scanned;
  }

  public long of(Domain domain) {
    return counts.get(domain.ordinal());
  }

  public long total() {
    return Stream.of(Domain.values()).mapToLong(this::of).sum();
  }

  void add(Domain domain, long change) {
    counts.addAndGet(domain.ordinal(), change);
  }
}
