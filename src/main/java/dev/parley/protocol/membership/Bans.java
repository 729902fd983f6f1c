package dev.parley.protocol.membership;

import dev.parley.base.Chunks;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Resolves bans: removals that also revoke joins which are not among their ancestors. Without that
/// rule, a removed user could return by signing a new join with an old invite link. Ops are
/// identified by their index in the graph.
final class Bans {

  private final GroupGraph graph;
  private final boolean isListed;
  private final AncestorSets ancestorSets;

  /// The bans in force for each user, the earliest first.
  private final Map<Address, List<Integer>> byTarget;

  Bans(GroupGraph graph, BitSet byAdmins) {
    GroupOp create = graph.op(0);
    this.graph = graph;
    isListed = Group.of(create, "").isListed();
    ancestorSets = new AncestorSets(graph);
    byTarget =
        byAdmins.stream()
            .boxed()
            .filter(op -> graph.op(op).isBanIn(create))
            .sorted(Comparator.comparing(graph::op, GroupOp.EARLIEST_FIRST))
            .collect(
                Collectors.groupingBy(
                    op -> graph.op(op).target(), Collectors.toCollection(ArrayList::new)));
    if (isListed) {
      liftBy(addsOfBannedUsers(byAdmins));
    }
  }

  BitSet inForce() {
    BitSet all = new BitSet();
    byTarget.values().forEach(bans -> bans.forEach(all::set));
    return all;
  }

  /// Returns the earliest ban of each join that has one.
  Map<Integer, Integer> revokersOf(BitSet limitedOps) {
    if (graph.op(0).kind() == ChatKind.NETWORK) {
      // The target of a roster's ban is locked out whatever joins it has.
      return Map.of();
    }
    Map<Integer, Integer> revokers = new HashMap<>();
    for (List<Integer> joins : Chunks.of(addsOfBannedUsers(limitedOps), AncestorSets.AT_ONCE)) {
      ancestorSets.mark(joins, 0);
      for (int i = 0; i < joins.size(); i++) {
        for (int ban : bansOfTarget(joins.get(i))) {
          // A join references only its invitation, so it descends from a ban exactly if the
          // invitation does.
          if (isListed || !ancestorSets.isBefore(ban, i)) {
            revokers.put(joins.get(i), ban);
            break;
          }
        }
      }
    }
    return revokers;
  }

  /// Lifts the bans from which an admin's add descends. Nothing else lifts a ban in a listed group,
  /// whose link is public.
  private void liftBy(List<Integer> adminsAdds) {
    for (List<Integer> adds : Chunks.of(adminsAdds, AncestorSets.AT_ONCE)) {
      ancestorSets.mark(adds, 0);
      IntStream.range(0, adds.size())
          .forEach(i -> bansOfTarget(adds.get(i)).removeIf(ban -> ancestorSets.isBefore(ban, i)));
    }
  }

  private List<Integer> addsOfBannedUsers(BitSet ops) {
    return ops.stream()
        .filter(op -> graph.op(op).isAdd() && !bansOfTarget(op).isEmpty())
        .boxed()
        .toList();
  }

  private List<Integer> bansOfTarget(int op) {
    return byTarget.getOrDefault(graph.op(op).target(), List.of());
  }
}
