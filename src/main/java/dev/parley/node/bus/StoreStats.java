package dev.parley.node.bus;

import java.util.List;
import java.util.stream.Stream;

/// Statistics of the store.
///
/// @param records the number of records in each domain, by the domain's number
/// @param diskBytes the size of the database's files
/// @param purgedBytes the size of the files that keep purged records for an undo
/// @param memoryBytes RocksDB's memory outside the Java heap
/// @param queued records that wait for the writer
/// @param writable false while the disk is full or failing
/// @param warnings problems for the operator, at most one for each code
public record StoreStats(
    List<Long> records,
    long diskBytes,
    long purgedBytes,
    long memoryBytes,
    int queued,
    boolean writable,
    List<Warning> warnings) {

  public StoreStats {
    records = List.copyOf(records);
    warnings = List.copyOf(warnings);
  }

  StoreStats and(List<Warning> more) {
    if (more.isEmpty()) {
      return this;
    }
    List<Warning> all = Stream.concat(warnings.stream(), more.stream()).toList();
    return new StoreStats(records, diskBytes, purgedBytes, memoryBytes, queued, writable, all);
  }
}
