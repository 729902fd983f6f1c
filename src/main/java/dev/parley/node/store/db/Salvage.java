package dev.parley.node.store.db;

import dev.parley.node.store.db.DatabaseLayout.Family;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Fills a new database with rows from the files of a damaged one. Not thread-safe. */
public interface Salvage extends AutoCloseable {

  /** Whether the column family has to be copied, since it can't be computed from others. */
  boolean needs(Family family);

  /** Takes a row of a table. It may be outdated, since tables may remain after a compaction. */
  void row(Family family, byte[] key, byte[] value);

  /**
   * Takes a change from a log, in its order.
   *
   * @param value null for a deletion
   */
  void change(Family family, byte[] key, byte @Nullable [] value);

  /** Takes a batch of a log. */
  default void batch(LogBatch batch, IntFunction<Family> families) {
    batch.each(
        (number, key, value) -> {
          Family family = families.apply(number);
          if (family != null && needs(family)) {
            change(family, key, value);
          }
        });
  }

  /** Writes all rows. */
  void write();

  /** The number of records in the new database; 0 if not counted. */
  long count();

  String summary();

  @Override
  void close();
}
