package dev.parley.compat.direct;

import dev.parley.compat.direct.DirectOptions.Deadlines;

/// Detects a peer that stalls mid-frame, and a Parley peer that has gone silent. Callers pass the
/// time in nanoseconds.
final class IdleWatchdog {

  /// How often to check within the shortest timeout.
  static final int LOOKS = 6;

  private static final int SILENCES = 3;

  enum Result {
    NOTHING,
    ASK,
    STALLED,
    SILENT
  }

  private final long frame;
  private final long silence;
  private boolean marked;
  private boolean insideFrame;
  private long frameSince;
  private long lastReceivedAt;
  private long askedAt;

  IdleWatchdog(Deadlines deadlines, long now) {
    frame = deadlines.frame().toNanos();
    silence = deadlines.silence().toNanos();
    lastReceivedAt = now;
    askedAt = now;
  }

  /// Enables the idle timeout; returns false if it was already enabled.
  boolean begin() {
    boolean first = !marked;
    marked = true;
    return first;
  }

  void touch(long now) {
    lastReceivedAt = now;
  }

  /// Reports the progress of reading.
  ///
  /// @param completed whether a frame was completed
  /// @param unfinished whether another frame is incomplete
  void read(boolean completed, boolean unfinished, long now) {
    if (unfinished && (completed || !insideFrame)) {
      frameSince = now;
    }
    insideFrame = unfinished;
  }

  /// Checks the timeouts.
  ///
  /// @param listening whether this side is reading, so that silence is the other side's
  Result checkTimeouts(boolean listening, long now) {
    if (insideFrame && now - frameSince > frame) {
      return Result.STALLED;
    } else if (!marked || !listening) {
      return Result.NOTHING;
    } else if (now - lastReceivedAt > silence) {
      return Result.SILENT;
    } else if (now - lastReceivedAt > silence / SILENCES && now - askedAt > silence / SILENCES) {
      askedAt = now;
      return Result.ASK;
    }
    return Result.NOTHING;
  }
}
