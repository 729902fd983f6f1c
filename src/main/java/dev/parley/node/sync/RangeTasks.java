package dev.parley.node.sync;

import dev.parley.node.sync.RangeTask.Action;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.protocol.sync.Range;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/// The open tasks of a comparison. The newest range comes first, since users read it and older ones
/// expire sooner. That also makes the search depth-first, so few tasks are open at any time.
final class RangeTasks {

  /// Above this many tasks, ranges are split one at a time, which limits how many are added.
  private static final int MANY = 2_048;

  /// The pending tasks, whose ranges do not overlap.
  private final NavigableSet<RangeTask> open =
      new TreeSet<>(Comparator.comparing((RangeTask task) -> task.range().from()).reversed());

  void add(RangeTask task) {
    open.add(task);
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  /// Removes the newest task, and others of its kind that fit into the same request.
  List<RangeTask> take() {
    RangeTask first = open.pollFirst();
    List<RangeTask> batch = new ArrayList<>(List.of(first));
    int room = first.alone() ? 1 : batchSize(first.action());
    long records = first.own() + first.theirs();
    for (Iterator<RangeTask> rest = open.iterator(); rest.hasNext() && batch.size() < room; ) {
      RangeTask next = rest.next();
      boolean joins = next.action() == first.action() && !next.alone();
      records += joins ? next.own() + next.theirs() : 0;
      if (endsBatch(first.action(), next.action(), records)) {
        break;
      }
      if (joins) {
        batch.add(next);
        rest.remove();
      }
    }
    return batch;
  }

  private int batchSize(Action action) {
    return switch (action) {
      case COMPARE, SKETCH, STREAM -> SyncCodec.MAX_RANGES;
      case SPLIT -> open.size() > MANY ? 1 : SyncCodec.MAX_RANGES / Range.PARTS;
      case OFFER -> 1;
    };
  }

  /// Whether a batch of tasks must end here. Streaming can be slow, so it never overtakes a newer
  /// range.
  private static boolean endsBatch(Action batch, Action next, long records) {
    return batch == Action.STREAM && next != Action.STREAM
        || batch == Action.SKETCH && records > RangeTask.MAX_SKETCHED;
  }

  /// Returns a lower bound on the records that this node is missing in the open ranges.
  long missing() {
    return open.stream().mapToLong(task -> Math.max(0, task.theirs() - task.own())).sum();
  }

  /// Returns a lower bound on the records that the peer is missing in the open ranges.
  long surplus() {
    return open.stream().mapToLong(task -> Math.max(0, task.own() - task.theirs())).sum();
  }
}
