package dev.parley.client.sync;

import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Selects and orders the ops of a group that a device re-uploads to a node.
final class OpsToReupload {

  private final GroupState state;

  /// The missing ops that are not in the result yet.
  private final Map<Hash, MemberOp> left = new HashMap<>();

  private OpsToReupload(GroupState state, List<MemberOp> missing) {
    this.state = state;
    missing.forEach(op -> left.put(op.key(), op));
  }

  /// Returns the missing ops that a node would accept, in topological order. A node accepts a join
  /// from a member only together with an admin's op that references it, so such ops form one unit.
  ///
  /// @param isAdmin whether the user is an admin of this group or of the network, and so may
  ///   re-upload any join
  static List<List<MemberOp>> of(GroupState state, List<MemberOp> missing, boolean isAdmin) {
    OpsToReupload plan = new OpsToReupload(state, missing);
    Set<Hash> revokers = Set.copyOf(state.revokers().values());
    List<MemberOp> wanted =
        missing.stream()
            .filter(op ->
                revokers.contains(op.key())
                    || state.authorized().contains(op.key()) && (isAdmin || !plan.isJoin(op)))
            .sorted(Comparator.comparingLong(op -> op.signed().originTs()))
            .toList();
    return plan.inUnits(plan.withAncestors(wanted));
  }

  private boolean isJoin(MemberOp op) {
    return state.limitedOps().contains(op.key());
  }

  /// Sorts ops topologically, including their missing ancestors. Iterative, since a long chain
  /// would overflow the stack.
  private List<MemberOp> withAncestors(List<MemberOp> ops) {
    List<MemberOp> ordered = new ArrayList<>();
    for (Deque<MemberOp> stack = new ArrayDeque<>(ops); !stack.isEmpty(); ) {
      MemberOp op = stack.element();
      List<MemberOp> parents =
          left.containsKey(op.key())
              ? op.prev().stream().map(left::get).filter(Objects::nonNull).toList()
              : List.of();
      if (!parents.isEmpty()) {
        parents.forEach(stack::push);
      } else if (left.remove(stack.pop().key()) != null) {
        ordered.add(op);
      }
    }
    return ordered;
  }

  /// Groups each join with the first op that references it. A join depends only on its link's add,
  /// so it can be deferred.
  private List<List<MemberOp>> inUnits(List<MemberOp> ordered) {
    Map<Hash, MemberOp> joins = new LinkedHashMap<>();
    ordered.stream().filter(this::isJoin).forEach(join -> joins.put(join.key(), join));
    List<List<MemberOp>> units = new ArrayList<>();
    for (MemberOp op : ordered) {
      if (!isJoin(op)) {
        List<MemberOp> unit = new ArrayList<>();
        addAfterItsJoins(op, joins, unit);
        units.add(unit);
      }
    }
    joins.values().forEach(join -> units.add(List.of(join)));
    return units;
  }

  private static void addAfterItsJoins(
      MemberOp op, Map<Hash, MemberOp> joins, List<MemberOp> unit) {
    op.prev().stream()
        .map(joins::remove)
        .filter(Objects::nonNull)
        .forEach(join -> addAfterItsJoins(join, joins, unit));
    unit.add(op);
  }
}
