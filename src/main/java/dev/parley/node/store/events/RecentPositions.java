package dev.parley.node.store.events;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Arrival;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.clock.HybridClock;
import java.util.ArrayDeque;
import java.util.Deque;

/// Samples of the arrival log's tail over the last minute. Sync excludes the newest records, so it
/// can confirm only a position that is some seconds old.
final class RecentPositions {

  static final long SAMPLE_MS = 1_000;
  private static final int MAX_SAMPLES = 60;

  private final Database database;
  private final EventCursors cursors;
  private final HybridClock clock;

  /// The samples, newest first.
  private final Deque<EventQuery.Position> samples = new ArrayDeque<>();

  RecentPositions(Database database, EventCursors cursors, HybridClock clock) {
    this.cursors = cursors;
    this.database = database;
    this.clock = clock;
  }

  void sample() {
    Arrival last = ArrivalLog.last(database);
    // Read the clock after the log, so that it has observed the timestamp of every arrival so far.
    long timestampMs = Hlc.physicalMs(clock.last());
    String cursor = last == null ? null : cursors.mixed(last.cursor());
    if (cursor == null
        || !samples.isEmpty() && requireNonNull(samples.peekFirst().cursor()).equals(cursor)) {
      return;
    }
    samples.addFirst(new EventQuery.Position(cursor, timestampMs));
    if (samples.size() > MAX_SAMPLES) {
      samples.removeLast();
    }
  }

  /// The newest position up to which all HLC timestamps are older than this.
  EventQuery.Position olderThan(long ageMs) {
    long limitMs = clock.nowMs() - ageMs;
    return samples.stream()
        .filter(sample -> sample.timestampMs() < limitMs)
        .findFirst()
        .orElse(EventQuery.Position.NONE);
  }
}
