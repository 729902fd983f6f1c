package dev.parley.client.e2ee;

import dev.parley.client.network.KeyChanges;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a device knows of its private network.
 *
 * @param removals the ops that took a person's add back first, have retired a key, or have removed
 *     a key without such an add
 * @param cursor up to which the node's ops were read; null if the device does not follow them there
 */
record Roster(
    List<MemberOp> ops, KeyChanges changes, List<MemberOp> removals, @Nullable String cursor) {

  static final Roster NONE = of(List.of(), GroupState.of(List.of()));

  static Roster of(List<MemberOp> ops, GroupState state) {
    KeyChanges changes = KeyChanges.of(ops, state);
    List<MemberOp> removals = new ArrayList<>(Removals.firstRevokers(ops, state));
    removals.addAll(Removals.retirements(ops, state, changes::isRetired));
    ops.stream()
        .filter(
            op -> state.bans().contains(op.key()) && !state.membership(op.target()).hasEndedGrant())
        .forEach(removals::add);
    return new Roster(ops, changes, removals, null);
  }

  Roster at(@Nullable String nodeCursor) {
    return new Roster(ops, changes, removals, nodeCursor);
  }
}
