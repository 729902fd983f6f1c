package dev.parley.node.store.group;

import static dev.parley.node.store.rows.Verdict.accepted;
import static dev.parley.node.store.rows.Verdict.rejectIf;
import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Refusal;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.node.store.rows.Verdict;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.records.OpType;
import org.jspecify.annotations.Nullable;

/// Authorizes one op that a client submits to this node. Ops from peers are always stored.
final class ClientOpRules {

  private final GroupRows rows;
  private final RosterRows roster;
  private final Invitations invitations;
  private final Hash chat;
  private final GroupOp op;

  ClientOpRules(GroupRows rows, RosterRows roster, Invitations invitations, Hash chat, GroupOp op) {
    this.rows = rows;
    this.roster = roster;
    this.invitations = invitations;
    this.chat = chat;
    this.op = op;
  }

  /// @param undo whether the client deliberately undoes ops of other users
  /// @param isReplaying whether the rows do not reflect all stored ops yet
  Verdict authorize(boolean undo, boolean isReplaying) {
    LimitedAdd limitedRole = limitedRoleOfAuthor();
    return checkReservedForNodes()
        .and(() ->
            limitedRole == null
                ? checkMembersOp(undo, isReplaying)
                : new LimitedPermissions(rows, invitations, roster, chat, op).check(limitedRole))
        .and(this::checkOneRolePerKey)
        // During a replay, the derived rows may not reflect the link's uses or its revocation.
        .and(() -> rejectIf(limitedRole != null && isReplaying, Refusal.GROUP_BUSY));
  }

  /// Returns the Add as invitation or node under which the author acts; null for a person.
  private @Nullable LimitedAdd limitedRoleOfAuthor() {
    LimitedAdd add = LimitedPermissions.referencedAdd(rows, chat, op);
    if (add == null) {
      return null;
    }
    boolean isOpenJoin = add.permits(op) && requireNonNull(rows.group(chat)).isListed();
    boolean actsAsPerson = rows.role(chat, op.author()) == Role.ADMIN || op.isSteppingDown();
    return isOpenJoin || !actsAsPerson ? add : null;
  }

  private Verdict checkReservedForNodes() {
    return rejectIf(ListedRules.impersonatesNode(rows, roster, chat, op), Refusal.INVALID);
  }

  private Verdict checkMembersOp(boolean undo, boolean isReplaying) {
    return new GroupPermissions(rows, chat, op, undo, isReplaying)
        .check()
        .and(this::checkKeyReplacement);
  }

  private Verdict checkKeyReplacement() {
    if (!isInRoster()) {
      return accepted();
    }
    KeyReplacementRules rules = new KeyReplacementRules(rows, roster);
    return rules.checkRetirement(op).and(() -> rules.checkAdd(op));
  }

  private Verdict checkOneRolePerKey() {
    return rejectIf(
        isInRoster() && op.type() == OpType.ADD && roster.isSecondRole(op.target(), op.role()),
        Refusal.KEY_IN_USE);
  }

  private boolean isInRoster() {
    return chat.equals(roster.id());
  }
}
