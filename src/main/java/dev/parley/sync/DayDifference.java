package dev.parley.sync;

import dev.parley.base.Malformed;
import dev.parley.bus.DayDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A day whose digests differ.
 *
 * @param own how many records this node has
 * @param theirs the peer's digest
 */
record DayDifference(int own, DayDigest theirs) {

  static final Comparator<DayDifference> NEWEST_FIRST =
      Comparator.comparingInt(DayDifference::day).reversed();

  /** For fewer records, one sketch of several days takes fewer round trips than their streams. */
  private static final int MIN_STREAMED = 1_000;

  /** A stream is worth it if one node has more than eight times as many records. */
  private static final int MIN_RATIO = 8;

  /** Differences in one sketch: its symbols and their decoding fit in memory. */
  private static final int MAX_SKETCHED = 400_000;

  /** The days that differ: in the peer's order, followed by those that only this node has. */
  static List<DayDifference> between(List<DayDigest> own, List<DayDigest> theirs) {
    Map<Integer, DayDigest> here = new LinkedHashMap<>();
    own.forEach(day -> here.put(day.day(), day));
    List<DayDifference> differences = new ArrayList<>();
    Set<Integer> seen = new HashSet<>();
    for (DayDigest day : theirs) {
      if (!seen.add(day.day())) {
        throw new Malformed("days", "name a day twice");
      }
      DayDigest ownDay = here.remove(day.day());
      if (!day.equals(ownDay)) {
        differences.add(new DayDifference(ownDay == null ? 0 : ownDay.count(), day));
      }
    }
    for (DayDigest day : here.values()) {
      differences.add(new DayDifference(day.count(), new DayDigest(day.day(), 0, day.digest())));
    }
    return differences;
  }

  /** Groups days for one sketch each, so that its symbols fit in memory. */
  static List<List<DayDifference>> groups(List<DayDifference> differences) {
    List<List<DayDifference>> groups = new ArrayList<>();
    long size = MAX_SKETCHED;
    for (DayDifference day : differences) {
      size += day.size();
      if (size >= MAX_SKETCHED) {
        groups.add(new ArrayList<>());
        size = day.size();
      }
      groups.get(groups.size() - 1).add(day);
    }
    return groups;
  }

  /**
   * Estimates how many records differ. If both nodes miss records, the counts cancel out like a
   * random walk: the visible difference is about the square root of the real one, so it is squared.
   */
  static long estimate(List<DayDifference> differences) {
    long missing = 0;
    long surplus = 0;
    double squares = 0;
    for (DayDifference day : differences) {
      long more = (long) day.theirs.count() - day.own;
      missing += Math.max(0, more);
      surplus += Math.max(0, -more);
      squares += (double) more * more;
    }
    boolean bothMiss = Math.min(missing, surplus) > Math.max(missing, surplus) / 4;
    long visible = missing + surplus;
    return bothMiss ? Math.max(visible, (long) squares) : visible;
  }

  int day() {
    return theirs.day();
  }

  /** How many records differ at least. */
  long size() {
    return Math.abs((long) theirs.count() - own);
  }

  /** Whether almost all of the day is missing here, or too much for a sketch. */
  boolean isWorthStreaming() {
    return isMost(theirs.count(), own) || (long) theirs.count() - own > MAX_SKETCHED;
  }

  /** Whether enough records are missing to stream the end of the day first. */
  boolean mayBeTail() {
    return !isWorthStreaming() && (long) theirs.count() - own >= MIN_STREAMED;
  }

  /** Whether almost all of the day is missing at the peer, which then streams it by itself. */
  boolean isForPeer() {
    return isMost(own, theirs.count());
  }

  private static boolean isMost(long many, long few) {
    return many - few >= MIN_STREAMED && MIN_RATIO * few < many;
  }

  /** Whether a stream that had stored this many records can be resumed. */
  boolean canResumeAt(int stored) {
    return stored > 0 && own >= stored && theirs.count() > own;
  }
}
