package dev.parley.client.e2ee;

import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.SignedPurge;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A device's copy of the roster of its private network.
///
/// @param removals the ops that first revoked a person's add, retired a key, or removed a key
///   without such an add
/// @param cursor the position up to which the node's ops were read, if the device follows the
///   roster at that node
record Roster(
    List<MemberOp> ops,
    KeyChanges changes,
    List<SignedPurge> purges,
    List<MemberOp> removals,
    @Nullable String cursor) {

  static final Roster NONE = of(List.of(), GroupState.of(List.of()));

  static Roster of(List<MemberOp> ops, GroupState state) {
    KeyChanges changes = KeyChanges.of(ops, state);
    List<MemberOp> removals = new ArrayList<>(Removals.firstRevokers(ops, state));
    removals.addAll(Removals.retirements(ops, state, changes::isRetired));
    ops.stream()
        .filter(op ->
            state.bans().contains(op.key()) && !state.membership(op.target()).hasRevokedGrant())
        .forEach(removals::add);
    return new Roster(ops, changes, SignedPurge.inForce(ops, state, changes), removals, null);
  }

  Roster at(@Nullable String nodeCursor) {
    return new Roster(ops, changes, purges, removals, nodeCursor);
  }
}
