package dev.parley.node.bus;

import java.util.List;

/// The condition of the store, for its operator.
///
/// @param refusal why writes are rejected, empty while they are accepted
/// @param freeBytes free space on the disk, 0 if unknown
/// @param lowFreeBytes with less free space, large messages of clients are rejected
/// @param minFreeBytes with less free space, writes are rejected
/// @param limits what the store keeps now
/// @param messages messages stored since the start
/// @param commitP50Micros median time that records of the last minutes waited for their commit; 0
///   if there were none
/// @param commitP99Micros the 99th percentile of it
/// @param longestWriteMicros the longest commit or fsync of the last minute, or the one in progress
/// @param check the last check of all tables
public record StoreCondition(
    String refusal,
    long freeBytes,
    long lowFreeBytes,
    long minFreeBytes,
    Limits limits,
    long messages,
    long commitP50Micros,
    long commitP99Micros,
    long longestWriteMicros,
    TableCheck check) {

  /// The retention and file size limits; 0 means unlimited.
  ///
  /// @param largestFile in bytes before encryption
  public record Limits(long messageDays, long fileDays, long largestFile) {
    public static final Limits NONE = new Limits(0, 0, 0);
  }

  /// A check of the checksums of all tables.
  ///
  /// @param running whether it is still running
  /// @param startedMs when it began, 0 if there was none yet
  /// @param tables how many tables there were
  /// @param read how many of them it has read
  /// @param damaged names of corrupt tables, found by this check or before
  public record TableCheck(
      boolean running, long startedMs, int tables, int read, List<String> damaged) {

    public static final TableCheck NONE = new TableCheck(false, 0, 0, 0, List.of());

    public TableCheck {
      damaged = List.copyOf(damaged);
    }
  }

  /// Asks for a check of all tables of the database. It runs in the background.
  public record CheckTables() {}

  /// The placeholder condition of an unresponsive store.
  public static final StoreCondition UNKNOWN =
      new StoreCondition(
          "the store does not respond", 0, 0, 0, Limits.NONE, 0, 0, 0, 0, TableCheck.NONE);
}
