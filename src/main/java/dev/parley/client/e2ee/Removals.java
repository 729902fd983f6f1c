package dev.parley.client.e2ee;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the ops that may have revoked somebody's access to a group. Each new one forces a rotation
/// of the group's shared keys.
final class Removals {

  private static final Comparator<MemberOp> OLDEST_FIRST =
      Comparator.<MemberOp>comparingLong(op -> op.signed().originTs()).thenComparing(MemberOp::key);

  private Removals() {}

  /// Returns the heads, which cover all ops of admins, followed by the leaves, resignations and
  /// roster removals, newest first.
  static List<Hash> of(List<MemberOp> ops, GroupState state, Roster roster) {
    Stream<Hash> others =
        Stream.concat(
                firstRevokers(ops, state).stream().filter(op -> op.author().equals(op.target())),
                roster.removals().stream())
            .sorted(OLDEST_FIRST.reversed())
            .map(MemberOp::key);
    return Stream.concat(state.heads().stream().sorted(), others).distinct().toList();
  }

  /// Returns, for each authorized add of a person, the first op that revokes it.
  static List<MemberOp> firstRevokers(List<MemberOp> ops, GroupState state) {
    Set<Hash> ids = new HashSet<>();
    for (Membership membership : state.users().values()) {
      membership.grants().forEach(add -> ids.add(state.revokers().get(add.seniority().op())));
    }
    // Also collects the op that revokes the creator's role, since a listed group's creator may be
    // absent from the
    // state's users.
    ops.stream()
        .filter(op -> op.type() == OpType.CREATE)
        .forEach(create -> ids.add(state.revokers().get(create.key())));
    return ops.stream().filter(op -> ids.contains(op.key())).toList();
  }

  /// For each retired key, its first leave with a successor, or else the oldest replacing link.
  static Collection<MemberOp> retirements(
      List<MemberOp> ops, GroupState state, Predicate<Address> isRetired) {
    Map<Address, MemberOp> first = new HashMap<>();
    Map<Hash, MemberOp> replacing = new HashMap<>();
    for (MemberOp op : ops) {
      GroupOp it = GroupOp.of(op);
      if (it.successor() != null) {
        first.merge(op.author(), op, BinaryOperator.minBy(OLDEST_FIRST));
      } else if (it.replaces() != null && !state.limitedOps().contains(op.key())) {
        replacing.put(op.key(), op);
      }
    }
    state.limited().keySet().stream()
        .map(replacing::get)
        .filter(Objects::nonNull)
        .forEach(link -> first.putIfAbsent(GroupOp.of(link).replaces(), link));
    first.keySet().removeIf(isRetired.negate());
    return first.values();
  }

  /// Returns the ids of the ops whose ancestors are all in the list.
  static Set<Hash> withAllAncestors(List<MemberOp> ops) {
    Map<Hash, List<MemberOp>> children = new HashMap<>();
    ops.forEach(op ->
        op.prev().forEach(id -> children.computeIfAbsent(id, _ -> new ArrayList<>(1)).add(op)));
    Set<Hash> whole = new HashSet<>();
    for (Deque<MemberOp> open = new ArrayDeque<>(ops); !open.isEmpty(); ) {
      MemberOp op = open.pop();
      if (whole.containsAll(op.prev()) && whole.add(op.key())) {
        open.addAll(children.getOrDefault(op.key(), List.of()));
      }
    }
    return whole;
  }
}
