package dev.parley.node.sync;

import dev.parley.base.async.AsyncLoop;
import dev.parley.node.bus.network.PeerDifferences.DayCounts;
import dev.parley.node.sync.ComparedNode.HashedCopy;
import dev.parley.node.sync.Comparison.Copy;
import dev.parley.node.sync.Comparison.Difference;
import dev.parley.node.sync.Comparison.Listener;
import dev.parley.node.sync.Comparison.Total;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Merges the records that two nodes have in a range, and reports those that differ. Each suspect is
 * requested again by its key, because the other node may have it with another HLC timestamp, and
 * because it may have changed during the comparison.
 */
final class RangeMerge {

  private static final int MAX_SUSPECTS = 512;

  private final ComparedNode left;
  private final ComparedNode right;
  private final Domain domain;
  private final Range span;
  private final Listener listener;
  private final int enough;
  private final List<RecordPosition> suspects = new ArrayList<>();
  private long leftCount;
  private long rightCount;
  private long reported;

  /**
   * @param enough the rest is skipped after this many differences
   */
  RangeMerge(
      ComparedNode left,
      ComparedNode right,
      Domain domain,
      Range span,
      Listener listener,
      int enough) {
    this.left = left;
    this.right = right;
    this.domain = domain;
    this.span = span;
    this.listener = listener;
    this.enough = enough;
  }

  /** Counts a range whose records are not compared. */
  void unread(long left, long right) {
    leftCount += left;
    rightCount += right;
  }

  boolean hasEnough() {
    return reported >= enough;
  }

  /**
   * @param days the days that differ
   */
  Total total(List<DayCounts> days) {
    return new Total(domain, leftCount, rightCount, reported, days, !hasEnough());
  }

  /** Compares the records of a range. */
  Future<Void> compare(RangeCounts counted) {
    RangePages one = new RangePages(left, domain, counted.range());
    RangePages other = new RangePages(right, domain, counted.range());
    return AsyncLoop.whileTrue(
            () -> !hasEnough() && !(one.hasEnded() && other.hasEnded()),
            () -> mergePages(one, other))
        .compose(done -> checkSuspects())
        .onSuccess(
            done -> {
              leftCount += hasEnough() ? counted.left() : one.visited();
              rightCount += hasEnough() ? counted.right() : other.visited();
            });
  }

  /** Merges the records that are in memory, and then requests the next ones. */
  private Future<Void> mergePages(RangePages one, RangePages other) {
    while (!one.needsFill() && !other.needsFill() && suspects.size() < MAX_SUSPECTS) {
      if (one.hasEnded() && other.hasEnded()) {
        return Future.succeededFuture();
      }
      step(one, other);
    }
    Future<Void> checked =
        suspects.size() < MAX_SUSPECTS ? Future.succeededFuture() : checkSuspects();
    return checked.compose(done -> Future.all(one.fill(), other.fill())).mapEmpty();
  }

  private void step(RangePages one, RangePages other) {
    int order = compare(one.position(), other.position());
    if (order != 0) {
      suspects.add(order < 0 ? one.position() : other.position());
    } else if (!Arrays.equals(one.record(), other.record())) {
      suspects.add(one.position());
    }
    if (order <= 0) {
      one.advance();
    }
    if (order >= 0) {
      other.advance();
    }
  }

  private static int compare(@Nullable RecordPosition one, @Nullable RecordPosition other) {
    if (one == null || other == null) {
      return one == null ? 1 : -1;
    }
    return one.number().compareTo(other.number());
  }

  private Future<Void> checkSuspects() {
    if (suspects.isEmpty()) {
      return Future.succeededFuture();
    }
    List<RecordPosition> asked = List.copyOf(suspects);
    suspects.clear();
    List<Hash> keys = asked.stream().map(RecordPosition::key).distinct().toList();
    Future<Map<Hash, HashedCopy>> one = left.copies(domain, keys);
    Future<Map<Hash, HashedCopy>> other = right.copies(domain, keys);
    return Future.all(one, other).compose(done -> report(asked, one.result(), other.result()));
  }

  private Future<Void> report(
      List<RecordPosition> asked, Map<Hash, HashedCopy> one, Map<Hash, HashedCopy> other) {
    List<Difference> differences = new ArrayList<>();
    for (RecordPosition position : asked) {
      HashedCopy left = one.get(position.key());
      HashedCopy right = other.get(position.key());
      if (differs(position, left, right)) {
        differences.add(new Difference(domain, position.key(), copy(left), copy(right)));
      }
    }
    reported += differences.size();
    return differences.isEmpty() ? Future.succeededFuture() : listener.differ(differences);
  }

  private boolean differs(
      RecordPosition position, @Nullable HashedCopy one, @Nullable HashedCopy other) {
    boolean same = one == null ? other == null : other != null && one.hash().equals(other.hash());
    // Copies with different HLC timestamps are found twice, and reported at the earlier position.
    boolean first = position.hlc() <= Math.min(timestamp(one), timestamp(other));
    return !same && first && !isChanging(one) && !isChanging(other);
  }

  /** Whether a record was written during the comparison, or may be expiring. */
  private boolean isChanging(@Nullable HashedCopy found) {
    return found != null
        && !span.contains(Range.position(found.copy().hlc(), new byte[Hash.LENGTH]));
  }

  private static long timestamp(@Nullable HashedCopy found) {
    return found == null ? Long.MAX_VALUE : found.copy().hlc();
  }

  private static @Nullable Copy copy(@Nullable HashedCopy found) {
    return found == null ? null : found.copy();
  }
}
