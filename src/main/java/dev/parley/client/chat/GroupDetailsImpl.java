package dev.parley.client.chat;

import dev.parley.client.groups.GroupInfo;
import dev.parley.client.network.KeyChanges;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Implements [GroupDetails].
record GroupDetailsImpl(
    ChatKind kind,
    String title,
    Map<Address, Role> members,
    long joined,
    Duration timer,
    boolean hasHistory,
    String description,
    List<Hash> pins)
    implements GroupDetails {

  GroupDetailsImpl {
    members = Map.copyOf(members);
    pins = List.copyOf(pins);
  }

  static GroupDetails of(
      GroupState state, List<MemberOp> ops, Address self, Pins pins, KeyChanges keyChanges) {
    Map<Address, Role> members = new HashMap<>();
    state.users().forEach((user, membership) -> members.compute(user, (_, _) -> membership.role()));
    keyChanges.obsoleteAmong(members.keySet()).forEach(members::remove);

    long joined = state.membership(self).since();
    GroupInfo info = GroupInfo.of(state, ops);
    return new GroupDetailsImpl(
        state.requireGroup().kind(),
        state.requireGroup().title(),
        members,
        joined,
        state.timer(ops),
        state.hasHistory(ops),
        info.description(),
        info.pins().stream().map(pins::idOf).toList());
  }
}
