package dev.parley.node.sync;

import dev.parley.base.async.AsyncLoop;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.PeerDifferences.DayCounts;
import dev.parley.node.sync.Comparison.Total;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;

/**
 * Compares one domain of two remote nodes. First it finds the days that differ, then the small
 * ranges that differ in these days, and only their records are read.
 */
final class DomainComparison {

  /** Up to this many records of both nodes, reading a range is cheaper than splitting it. */
  private static final int MERGED_RECORDS = 512;

  private final ComparedNode left;
  private final ComparedNode right;
  private final Domain domain;
  private final Range span;
  private final RangeMerge merge;
  private final boolean newestFirst;
  private final List<DayCounts> days = new ArrayList<>();

  /** Days from {@code first} until before {@code end}. */
  private record Days(int first, int end) {}

  DomainComparison(
      ComparedNode left,
      ComparedNode right,
      Domain domain,
      Range span,
      RangeMerge merge,
      boolean newestFirst) {
    this.left = left;
    this.right = right;
    this.domain = domain;
    this.span = span;
    this.merge = merge;
    this.newestFirst = newestFirst;
  }

  /**
   * @param endMs no record after this time is compared
   */
  Future<Total> run(long endMs) {
    int end = (int) (Math.min(endMs, Hlc.MAX_PHYSICAL_MS) / Hlc.DAY_MS) + 1;
    Deque<Days> longer = new ArrayDeque<>(List.of(new Days(0, end)));
    return drain(longer, some -> findDays(some, longer))
        .compose(found -> mergeDays())
        .map(done -> merge.total(days));
  }

  /** Splits a span of days, and queues or records the parts whose digests differ. */
  private Future<Void> findDays(Days some, Deque<Days> longer) {
    int step = (some.end - some.first + Range.PARTS - 1) / Range.PARTS;
    List<Days> parts = new ArrayList<>();
    for (int first = some.first; first < some.end; first += step) {
      parts.add(new Days(first, Math.min(some.end, first + step)));
    }
    return differing(
        parts.stream().map(this::range).toList(),
        (counted, index) -> {
          Days part = parts.get(index);
          if (part.end - part.first == 1) {
            days.add(new DayCounts(part.first, counted.left(), counted.right()));
          } else {
            longer.push(part);
          }
        });
  }

  private Range range(Days some) {
    Range whole = Range.ofMs(some.first * Hlc.DAY_MS, some.end * Hlc.DAY_MS);
    return whole.intersect(span);
  }

  private Future<Void> mergeDays() {
    Comparator<DayCounts> oldestFirst = Comparator.comparingInt(DayCounts::day);
    days.sort(newestFirst ? oldestFirst.reversed() : oldestFirst);
    Deque<RangeCounts> open = new ArrayDeque<>();
    for (DayCounts day : days) {
      open.add(new RangeCounts(range(new Days(day.day(), day.day() + 1)), day.here(), day.there()));
    }
    return drain(open, counted -> mergeOrSplit(counted, open));
  }

  private Future<Void> mergeOrSplit(RangeCounts counted, Deque<RangeCounts> open) {
    if (merge.hasEnough()) {
      merge.unread(counted.left(), counted.right());
      return Future.succeededFuture();
    }
    List<Range> parts = counted.range().split();
    boolean oneSided = counted.left() == 0 || counted.right() == 0;
    if (oneSided || counted.left() + counted.right() <= MERGED_RECORDS || parts.size() == 1) {
      return merge.compare(counted);
    }
    Deque<RangeCounts> found = new ArrayDeque<>();
    return differing(parts, (part, index) -> found.push(part))
        .onSuccess(done -> found.forEach(open::push));
  }

  /** Passes on each range that differs, with its index; the records of the others are counted. */
  private Future<Void> differing(List<Range> ranges, ObjIntConsumer<RangeCounts> each) {
    return ComparedNode.both(left, right, new SyncRequest.Digests(domain, ranges))
        .map(
            pair -> {
              List<RangeDigest> one = checked(left, pair.left(), ranges);
              List<RangeDigest> other = checked(right, pair.right(), ranges);
              for (int i = 0; i < ranges.size(); i++) {
                RangeCounts counted =
                    new RangeCounts(ranges.get(i), one.get(i).count(), other.get(i).count());
                if (one.get(i).equals(other.get(i))) {
                  merge.unread(counted.left(), counted.right());
                } else {
                  each.accept(counted, i);
                }
              }
              return null;
            });
  }

  private static List<RangeDigest> checked(
      ComparedNode node, SyncResponse.Digests answer, List<Range> ranges) {
    if (answer.digests().size() != ranges.size()) {
      throw node.violation("it sends another number of digests than requested");
    }
    return answer.digests();
  }

  /** Processes a work queue sequentially until it is empty. A step may add items. */
  private static <T> Future<Void> drain(Deque<T> open, Function<T, Future<Void>> step) {
    return AsyncLoop.whileTrue(() -> !open.isEmpty(), () -> step.apply(open.poll()));
  }
}
