package dev.parley.node.store.events;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Refusal;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.RefusedQuery;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.signal.Signal;
import dev.parley.protocol.signal.SignalGate;

/// Authorizes and throttles typing signals: only users who may write to a chat can signal there.
/// Not thread-safe.
final class SignalRules {

  private final GroupRows groups;
  private final RosterRows roster;
  private final SignalGate gate = new SignalGate();

  SignalRules(Database database) {
    groups = new GroupRows(database);
    roster = new RosterRows(database);
  }

  /// Returns false if a typing signal is throttled. Throws if its author may not post in the chat.
  boolean admit(Signal signal) {
    if (roster.id() != null && !roster.statusOf(signal.author()).isPerson()) {
      throw new RefusedQuery(Refusal.NOT_MEMBER, "the author is not in this network");
    }
    if (signal.peer() == null) {
      requireWriter(signal);
    }
    return gate.tryPass(signal);
  }

  private void requireWriter(Signal signal) {
    Group group = groups.group(signal.chat());
    boolean hasMessages = group != null && group.kind() != ChatKind.NETWORK;
    Role role = hasMessages ? groups.role(signal.chat(), signal.author()) : null;
    if (role == null) {
      throw new RefusedQuery(
          groups.notMember(signal.chat(), signal.author()), "the author is not a member");
    }
    if (!requireNonNull(group).mayWrite(role)) {
      throw new RefusedQuery(Refusal.NOT_ADMIN, "only admins write in a channel");
    }
  }
}
