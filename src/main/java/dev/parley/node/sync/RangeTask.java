package dev.parley.node.sync;

import dev.parley.node.bus.SyncQuery;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.sync.Range;
import java.util.List;

/// A pending reconciliation step for one range.
///
/// @param own this node's record count in it; 0 before the comparison
/// @param theirs the peer's record count in it; 0 before the comparison
/// @param alone whether it has failed in a batch, and is now retried by itself
record RangeTask(Action action, Range range, long own, long theirs, boolean alone) {

  enum Action {
    /// Request the range's digest.
    COMPARE,
    /// The range differs: compare its subranges.
    SPLIT,
    /// The range differs and is small: reconcile it with a sketch.
    SKETCH,
    /// The range is empty locally: fetch all its records.
    STREAM,
    /// The range is empty at the peer: wait for the peer to fetch it, or push all its records.
    OFFER
  }

  /// The maximum number of records of both nodes in one sketch, so that its keys and symbols fit in
  /// memory.
  static final int MAX_SKETCHED = SyncQuery.MAX_SCANNED;

  /// The minimum number of records for streaming a range. Below it, one sketch of several ranges
  /// needs fewer round trips.
  static final int MIN_STREAMED = 1_000;

  /// The ratio of records to differences above which splitting a range is cheaper than sketching
  /// it.
  private static final int RECORDS_PER_DIFFERENCE = 8_192;

  /// The time span above which a large range is split before streaming, so that its newest records
  /// arrive first.
  private static final long STREAMED_MILLIS = Hlc.DAY_MS;

  static RangeTask compare(Range range, boolean alone) {
    return new RangeTask(Action.COMPARE, range, 0, 0, alone);
  }

  /// The next task for this range, whose digests differ.
  RangeTask differs(long own, long theirs) {
    return new RangeTask(action(own, theirs), range, own, theirs, alone);
  }

  private Action action(long own, long theirs) {
    long difference = Math.abs(own - theirs);
    if (difference < MIN_STREAMED) {
      long worthReading = Math.min(MAX_SKETCHED, RECORDS_PER_DIFFERENCE * Math.max(1, difference));
      return own + theirs <= worthReading ? Action.SKETCH : Action.SPLIT;
    } else if (own == 0) {
      boolean isLong = theirs > MAX_SKETCHED && range.millis() > STREAMED_MILLIS;
      return isLong ? Action.SPLIT : Action.STREAM;
    }
    return theirs == 0 ? Action.OFFER : Action.SPLIT;
  }

  /// Estimates how many records differ. If both nodes miss records, the counts cancel out like a
  /// random walk: the visible difference is about the square root of the real one, so it is
  /// squared.
  static long estimate(List<RangeTask> tasks) {
    long missing = 0;
    long surplus = 0;
    long squares = 0;
    long records = 0;
    for (RangeTask task : tasks) {
      long more = task.theirs - task.own;
      missing += Math.max(0, more);
      surplus += Math.max(0, -more);
      squares += more * more;
      records += task.own + task.theirs;
    }
    boolean bothMiss = Math.min(missing, surplus) > Math.max(missing, surplus) / 4;
    long visible = missing + surplus;
    return bothMiss ? Math.min(records, Math.max(visible, squares)) : visible;
  }
}
