package dev.parley.node.store.db;

import dev.parley.node.store.db.DatabaseLayout.Family;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Fills a new database with rows from the files of a damaged one. Not thread-safe.
public interface Salvage extends AutoCloseable {

  /// Whether the column family has to be copied, since it can't be computed from others.
  boolean needs(Family family);

  /// Salvages a row from an SST file. It may be outdated, since obsolete files can outlive a
  /// compaction.
  void row(Family family, byte[] key, byte[] value);

  /// Salvages a change from a write-ahead log, in log order.
  ///
  /// @param value null for a deletion
  void change(Family family, byte[] key, byte @Nullable [] value);

  /// Salvages a batch from a write-ahead log.
  default void batch(LogBatch batch, IntFunction<Family> families) {
    batch.each((number, key, value) -> {
      Family family = families.apply(number);
      if (family != null && needs(family)) {
        change(family, key, value);
      }
    });
  }

  /// Writes all rows.
  void write();

  /// The number of records in the new database; 0 if not counted.
  long count();

  String summary();

  @Override
  void close();
}
