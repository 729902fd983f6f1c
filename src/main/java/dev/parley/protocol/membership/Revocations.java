package dev.parley.protocol.membership;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Chunks;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/// Finds the first op that revokes each Add. Ops are identified by their index in the graph. A
/// leave outside the trunk may have no index, since it takes effect even if ancestors are missing.
final class Revocations {

  /// The index of an op that is outside the trunk.
  static final int OUTSIDE = -1;

  /// An op that may revoke an Add of its target.
  ///
  /// @param named the ops of the trunk that it names
  record Revoker(GroupOp op, int index, int[] named) {}

  /// Decides whether an op revokes an Add among its ancestors.
  interface Rule {
    boolean revokes(Revoker revoker, int add);
  }

  private static final Comparator<Revoker> EARLIER =
      Comparator.comparing(Revoker::op, GroupOp.EARLIEST_FIRST);

  private final GroupGraph graph;
  private final BitSet trunk;
  private final Map<Address, List<Revoker>> byTarget = new HashMap<>();
  private final Map<Integer, Revoker> first = new HashMap<>();

  /// For each op, a bit mask of the Adds (up to 64) from which it descends.
  private final long[] bits;

  Revocations(GroupGraph graph, BitSet trunk, BitSet byAdmins) {
    this.graph = graph;
    this.trunk = trunk;
    bits = new long[graph.size()];
    for (int index = 0; index < graph.size(); index++) {
      GroupOp op = graph.op(index);
      if (op.isGivingUp() || byAdmins.get(index) && op.isRevoking()) {
        add(trunk.get(index) ? revoker(index) : outside(op));
      }
    }
    graph.waiting().stream().filter(GroupOp::isGivingUp).forEach(op -> add(outside(op)));
  }

  private void add(Revoker revoker) {
    byTarget.computeIfAbsent(revoker.op().target(), _ -> new ArrayList<>(1)).add(revoker);
  }

  private Revoker revoker(int index) {
    return new Revoker(graph.op(index), index, graph.prev(index));
  }

  private Revoker outside(GroupOp op) {
    int[] named =
        op.prev().stream()
            .mapToInt(graph::indexOf)
            .filter(index -> index >= 0 && trunk.get(index))
            .toArray();

    return new Revoker(op, OUTSIDE, named);
  }

  /// Notes an op of the trunk that is known to revoke an Add.
  void revoke(int add, int op) {
    revoke(add, revoker(op));
  }

  private void revoke(int add, Revoker revoker) {
    first.merge(add, revoker, BinaryOperator.minBy(EARLIER));
  }

  /// Applies the rule to each of these Adds, paired with each descendant that has the same target.
  void find(BitSet adds, Rule rule) {
    List<Integer> some =
        adds.stream().filter(add -> byTarget.containsKey(target(add))).boxed().toList();
    Chunks.of(some, AncestorSets.AT_ONCE).forEach(chunk -> find(chunk, rule));
  }

  private void find(List<Integer> adds, Rule rule) {
    Map<Address, Long> ofTarget = new HashMap<>();
    for (int i = 0; i < adds.size(); i++) {
      ofTarget.merge(target(adds.get(i)), 1L << i, (one, other) -> one | other);
    }
    List<Revoker> revokers =
        ofTarget.keySet().stream()
            .flatMap(key -> requireNonNull(byTarget.get(key)).stream())
            .toList();
    markDescendants(
        adds, revokers.stream().flatMapToInt(op -> Arrays.stream(op.named())).max().orElse(0));
    for (Revoker revoker : revokers) {
      long after =
          bitsOf(revoker.named(), adds.getFirst())
              & requireNonNull(ofTarget.get(revoker.op().target()));
      for (; after != 0; after &= after - 1) {
        int add = adds.get(Long.numberOfTrailingZeros(after));
        if (rule.revokes(revoker, add)) {
          revoke(add, revoker);
        }
      }
    }
  }

  /// Sets bit i on the i-th Add and on its descendants, up to `last`.
  private void markDescendants(List<Integer> adds, int last) {
    int lowest = adds.getFirst();
    int next = 0;
    for (int op = lowest; op <= last; op++) {
      // The authorized Create is treated as an ancestor of every op, even of another Create.
      bits[op] = lowest == 0 ? 1 : 0;
      bits[op] |= bitsOf(graph.prev(op), lowest);
      if (next < adds.size() && adds.get(next) == op) {
        bits[op] |= 1L << next++;
      }
    }
  }

  private long bitsOf(int[] ops, int lowest) {
    long all = 0;
    for (int op : ops) {
      all |= op >= lowest ? bits[op] : 0;
    }
    return all;
  }

  private Address target(int add) {
    return graph.op(add).target();
  }

  /// For each revoked Add: the earliest op that revokes it.
  Map<Integer, Revoker> first() {
    return first;
  }
}
