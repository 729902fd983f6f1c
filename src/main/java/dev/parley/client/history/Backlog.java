package dev.parley.client.history;

import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.CborOutput;
import dev.parley.protocol.CborReader;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Message;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a device has yet to fetch of one chat. It is in terms of stamps, so it is valid at every
 * node.
 *
 * @param top the stamp of the newest message that the node has listed
 * @param comparedMs when the plan last included a day that was fetched before
 * @param ranges what is left, the newest first
 * @param waiting where the edits and reactions are whose message is not fetched yet. Only memory
 *     has their words, so they are fetched again after an interruption.
 * @param locked where the messages are that the device has no key for
 */
public record Backlog(
    long top, long comparedMs, List<Range> ranges, List<Range> waiting, List<Range> locked) {

  public static final Backlog NEW = new Backlog(0, 0, List.of(), List.of(), List.of());

  private static final int MAX_RANGES = 16;

  /** A message can reach a node long after its stamp, so this much is fetched again. */
  private static final long OVERLAP_MS = Hlc.DAY_MS;

  private static final long COMPARE_EVERY_MS = Duration.ofHours(1).toMillis();

  /** The messages from a time up to a cursor. */
  public record Range(long fromMs, Cursor before) {

    static Range of(long fromMs, long lastHlc) {
      return new Range(
          Math.max(0, fromMs), new Cursor(Math.min(lastHlc, Long.MAX_VALUE - 1) + 1, 0));
    }

    static Range of(Message message) {
      return of(Hlc.physicalMs(message.hlc()), message.hlc());
    }

    long toMs() {
      return Hlc.physicalMs(before.hlc());
    }
  }

  public boolean isDone() {
    return ranges.isEmpty();
  }

  /**
   * Adds what was written since the last plan, what an interruption has lost, and what was
   * undecrypted.
   */
  public Backlog planned(long lastHlc, long nowMs) {
    boolean compares = Math.abs(nowMs - comparedMs) >= COMPARE_EVERY_MS;
    List<Range> more = new ArrayList<>(waiting);
    more.addAll(locked);
    if (lastHlc > top) {
      more.add(Range.of(Hlc.physicalMs(top) - Limits.MAX_STAMP_DISTANCE_MS, lastHlc));
    }
    if (compares && lastHlc > 0) {
      more.add(Range.of(comparedMs - OVERLAP_MS, lastHlc));
    }
    return new Backlog(
        lastHlc, compares ? nowMs : comparedMs, join(ranges, more), List.of(), List.of());
  }

  /**
   * Notes that the first page of the first range is stored.
   *
   * @param next null if the page was the last of its range
   * @param changes all that wait for their message
   */
  public Backlog after(List<ReadMessage> page, Cursor next, List<Kept> changes) {
    List<Range> left =
        join(
            ranges.subList(1, ranges.size()),
            next == null ? List.of() : List.of(new Range(ranges.get(0).fromMs, next)));
    List<Range> unplaced =
        left.isEmpty()
            ? List.of()
            : changes.stream().map(kept -> Range.of(kept.read().message())).toList();
    List<Range> closed =
        page.stream().filter(ReadMessage::awaitsKey).map(read -> Range.of(read.record())).toList();
    return new Backlog(top, comparedMs, left, join(unplaced, List.of()), join(locked, closed));
  }

  /** Joins ranges that overlap. Beyond the limit, the oldest are joined too. */
  private static List<Range> join(List<Range> some, List<Range> more) {
    List<Range> sorted =
        Stream.concat(some.stream(), more.stream())
            .filter(range -> range.fromMs <= range.toMs())
            .sorted(Comparator.comparing(Range::before).reversed())
            .toList();
    Deque<Range> joined = new ArrayDeque<>();
    for (Range range : sorted) {
      if (joined.isEmpty()
          || range.toMs() < joined.getLast().fromMs && joined.size() < MAX_RANGES) {
        joined.add(range);
      } else {
        Range last = joined.removeLast();
        joined.add(new Range(Math.min(last.fromMs, range.fromMs), last.before));
      }
    }
    return List.copyOf(joined);
  }

  void write(CborOutput out) {
    out.uint(top).uint(comparedMs);
    for (List<Range> list : List.of(ranges, waiting, locked)) {
      out.uint(list.size());
      list.forEach(
          range ->
              out.uint(range.fromMs)
                  .uint(range.before.hlc())
                  .uint(Integer.toUnsignedLong(range.before.id())));
    }
  }

  static Backlog read(CborReader in) {
    return new Backlog(in.uint(), in.uint(), readRanges(in), readRanges(in), readRanges(in));
  }

  private static List<Range> readRanges(CborReader in) {
    List<Range> ranges = new ArrayList<>();
    for (long left = in.uint(); left > 0; left--) {
      ranges.add(new Range(in.uint(), new Cursor(in.uint(), (int) in.uint())));
    }
    return ranges;
  }
}
