package dev.parley.protocol.membership;

import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The ops of one group as a directed acyclic graph, in topological order (oldest first). Each op
/// points to its parents. An op with missing ancestors is not in the graph yet.
public final class GroupGraph {

  private static final int[] NOTHING = {};

  private final List<GroupOp> ops = new ArrayList<>();
  private final List<GroupOp> waiting = new ArrayList<>();
  private final Map<Hash, Integer> indexes = new HashMap<>();
  private final Seniority[] seniorities;
  private final int[][] prev;

  /// Builds the graph from the ops of one group, in any order and without duplicates.
  public GroupGraph(Collection<GroupOp> unordered) {
    TopologicalSort sorter = new TopologicalSort(unordered);
    Integer[] order = sorter.inOrder();
    seniorities = new Seniority[order.length];
    prev = new int[order.length][];
    int[] position = new int[unordered.size()];
    for (int i = 0; i < order.length; i++) {
      int from = order[i];
      position[from] = i;
      ops.add(sorter.ops[from]);
      indexes.put(sorter.ops[from].id(), i);
      seniorities[i] = sorter.seniorities[from];
      prev[i] = sorter.prev[from];
      for (int p = 0; p < prev[i].length; p++) {
        prev[i][p] = position[prev[i][p]];
      }
    }
    for (int i = 0; i < sorter.ops.length; i++) {
      if (sorter.seniorities[i] == null) {
        waiting.add(sorter.ops[i]);
      }
    }
  }

  /// Returns the number of ops in the graph, excluding those with missing ancestors.
  public int size() {
    return ops.size();
  }

  public GroupOp op(int index) {
    return ops.get(index);
  }

  /// Returns the topological index of an op, or -1 if it is not in the graph.
  public int indexOf(@Nullable Hash id) {
    return indexes.getOrDefault(id, -1);
  }

  /// These ops and all their ancestors.
  public BitSet withAncestors(BitSet ops) {
    BitSet all = (BitSet) ops.clone();
    for (int op = all.length() - 1; op > 0; op = all.previousSetBit(op - 1)) {
      for (int named : prev[op]) {
        all.set(named);
      }
    }
    return all;
  }

  public Seniority seniority(int index) {
    return seniorities[index];
  }

  /// When an op takes effect.
  public long time(int index) {
    return ops.get(index).hlc();
  }

  /// Returns the indexes of an op's parents. The caller must not change the array.
  int[] prev(int index) {
    return prev[index];
  }

  /// The ops with missing ancestors.
  public List<GroupOp> waiting() {
    return waiting;
  }

  /// A topological sort: an op is emitted as soon as all its parents have been.
  private static final class TopologicalSort {

    final GroupOp[] ops;
    final Seniority[] seniorities;
    final int[][] prev;
    private final int[] placed;

    /// For each op, the number of its parents that are not sorted yet.
    private final int[] missing;

    private int count;

    TopologicalSort(Collection<GroupOp> unordered) {
      ops = unordered.toArray(GroupOp[]::new);
      seniorities = new Seniority[ops.length];
      prev = new int[ops.length][];
      placed = new int[ops.length];
      missing = new int[ops.length];
      List<List<Integer>> next = link();
      for (int i = 0; i < ops.length; i++) {
        if (missing[i] == 0) {
          place(i);
        }
      }
      for (int done = 0; done < count; done++) {
        for (int later : next.get(placed[done])) {
          if (--missing[later] == 0) {
            place(later);
          }
        }
      }
    }

    /// Fills [#prev], and returns the reverse edges: the children of each op.
    private List<List<Integer>> link() {
      Map<Hash, Integer> known = new HashMap<>(2 * ops.length);
      List<List<Integer>> next = new ArrayList<>(ops.length);
      for (int i = 0; i < ops.length; i++) {
        known.put(ops[i].id(), i);
        next.add(List.of());
      }
      for (int i = 0; i < ops.length; i++) {
        List<Hash> named = ops[i].prev();
        prev[i] = named.isEmpty() ? NOTHING : new int[named.size()];
        missing[i] = named.size();
        for (int p = 0; p < prev[i].length; p++) {
          Integer index = known.get(named.get(p));
          if (index != null) {
            prev[i][p] = index;
            if (next.get(index).isEmpty()) {
              next.set(index, new ArrayList<>(1));
            }
            next.get(index).add(i);
          }
        }
      }
      return next;
    }

    private void place(int index) {
      int depth = 0;
      for (int p : prev[index]) {
        depth = Math.max(depth, seniorities[p].depth() + 1);
      }
      seniorities[index] = new Seniority(depth, ops[index].id());
      placed[count++] = index;
    }

    Integer[] inOrder() {
      Integer[] order = Arrays.stream(placed, 0, count).boxed().toArray(Integer[]::new);
      Arrays.sort(order, (one, other) -> seniorities[one].compareTo(seniorities[other]));
      return order;
    }
  }
}
