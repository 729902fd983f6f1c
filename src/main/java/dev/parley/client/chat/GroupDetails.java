package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.GroupInfo;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Role;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A group or channel, as its signed ops prove it.
 *
 * @param title not escaped; the current one, even if a blocked user has set it
 * @param joined the hlc at which the user's current membership began, 0 for a non-member
 * @param timer the time after which new messages disappear; zero for never
 * @param hasHistory whether new members see earlier messages
 * @param description not escaped; empty if there is none
 * @param pins the ids of the pinned messages, the newest pin first; see {@link ChatClient#pinned}
 */
@Stable
@NullMarked
public record GroupDetails(
    ChatKind kind,
    String title,
    Map<Address, Role> members,
    long joined,
    Duration timer,
    boolean hasHistory,
    String description,
    List<Hash> pins) {

  public GroupDetails {
    members = Map.copyOf(members);
    pins = List.copyOf(pins);
  }

  static GroupDetails of(GroupState state, List<MemberOp> ops, Address self, Pins pins) {
    Map<Address, Role> members = new HashMap<>();
    state
        .users()
        .forEach((user, membership) -> members.compute(user, (key, none) -> membership.role()));

    long joined = state.membership(self).since();
    GroupInfo info = GroupInfo.of(state, ops);
    return new GroupDetails(
        state.group().kind(),
        state.group().title(),
        members,
        joined,
        state.timer(ops),
        state.hasHistory(ops),
        info.description(),
        info.pins().stream().map(pins::idOf).toList());
  }
}
