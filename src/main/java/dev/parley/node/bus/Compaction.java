package dev.parley.node.bus;

import org.jspecify.annotations.Nullable;

/// The state of the last compaction that an operator has asked for.
///
/// @param percent how much of the database is done, in steps of a column family
/// @param bytesBefore the size of the database's files when it began; 0 if there was none
/// @param bytesAfter their size when it ended; 0 until then
/// @param failure why it has failed
public record Compaction(
    boolean running, int percent, long bytesBefore, long bytesAfter, @Nullable String failure) {

  public static final Compaction NONE = new Compaction(false, 0, 0, 0, null);

  /// Requests the compaction status.
  ///
  /// @param start whether to start a compaction first, unless one is running
  public record Request(boolean start) {}

  public static Compaction begun(long bytesBefore) {
    return new Compaction(true, 0, bytesBefore, 0, null);
  }

  public Compaction at(int percent) {
    return new Compaction(true, percent, bytesBefore, 0, null);
  }

  public Compaction ended(long bytesAfter) {
    return new Compaction(false, 100, bytesBefore, bytesAfter, null);
  }

  public Compaction failed(String reason) {
    return new Compaction(false, percent, bytesBefore, 0, reason);
  }
}
