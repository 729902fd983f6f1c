package dev.parley.protocol.membership;

import java.util.Arrays;
import java.util.List;

/// Finds the ancestors of up to 64 ops in one pass over a graph, with one bit for each op.
final class AncestorSets {

  static final int AT_ONCE = Long.SIZE;

  private final GroupGraph graph;
  private final long[] bits;
  private int last;
  private long all;

  AncestorSets(GroupGraph graph) {
    this.graph = graph;
    bits = new long[graph.size()];
  }

  /// Marks the given ops and their ancestors, replacing earlier marks.
  ///
  /// @param ops graph indexes in ascending order
  /// @param lowest the lowest index that will be queried
  void mark(List<Integer> ops, int lowest) {
    last = ops.getLast();
    all = -1L >>> AT_ONCE - ops.size();
    Arrays.fill(bits, lowest, last + 1, 0);
    for (int i = 0; i < ops.size(); i++) {
      bits[ops.get(i)] = 1L << i;
    }
    for (int op = last; op > lowest; op--) {
      if (bits[op] != 0) {
        for (int prev : graph.prev(op)) {
          bits[prev] |= bits[op];
        }
      }
    }
  }

  /// Whether an op is the i-th marked op, or one of its ancestors.
  boolean isBefore(int op, int i) {
    return op <= last && (bits[op] >>> i & 1) != 0;
  }

  boolean isBeforeAll(int op) {
    return op <= last && bits[op] == all;
  }
}
