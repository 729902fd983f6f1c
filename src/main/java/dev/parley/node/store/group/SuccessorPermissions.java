package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.crypto.Consent;
import dev.parley.node.bus.Refusal;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.RetiredKeys;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.records.MemberOp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the node accepts the ops of a change of key from its own clients, and whether it
 * lets a successor in. The HTTP API has verified the successor's consent.
 */
final class SuccessorPermissions {
  /** How long after the leave a successor is admitted. */
  private static final long MAX_AGE_MS = 7 * Hlc.DAY_MS;

  /** How many invitations nodes sign for one successor. Only a failed attempt needs another. */
  private static final int MAX_ATTEMPTS = 20;

  private final GroupRows rows;
  private final RosterRows roster;
  private final RetiredKeys retired;
  private final Hash chat;

  SuccessorPermissions(GroupRows rows, RosterRows roster) {
    this.rows = rows;
    this.roster = roster;
    this.retired = roster.retired();
    this.chat = requireNonNull(roster.id());
  }

  /** Why an op of a member or an admin in the roster is rejected; null if it is not. */
  @Nullable Refusal check(GroupOp op) {
    if (op.successor() != null) {
      return leaveRefusal(op);
    }
    if (op.replaces() != null) {
      if (roster.statusOf(op.replaces()).isPerson()) {
        return Refusal.KEY_IN_USE;
      }
      return wasMember(op.replaces()) ? null : Refusal.NOT_FOUND;
    }
    if (op.confirms() != null) {
      boolean isValid =
          Consent.confirmedSuccessor(chat, op) != null
              && !retired.leavesOf(op.confirms()).isEmpty();
      return isValid ? null : Refusal.INVALID;
    }
    boolean addsRetired = op.isAdd() && !retired.leavesOf(op.target()).isEmpty();
    return addsRetired ? Refusal.KEY_RETIRED : null;
  }

  private @Nullable Refusal leaveRefusal(GroupOp leave) {
    Address successor = requireNonNull(leave.successor());
    Grant first = retired.firstGrant(successor);
    if (first != null && first.by().equals(leave.author())) {
      return roster.statusOf(successor).isPerson() ? null : Refusal.KEY_IN_USE;
    }
    if (!isNew(successor)) {
      return Refusal.KEY_IN_USE;
    }
    boolean isTooSoon =
        rows.role(chat, leave.author()) != Role.ADMIN
            && retired.predecessor(leave.author()) != null
            && age(requireNonNull(retired.firstGrant(leave.author())).from(), leave) < Hlc.DAY_MS;
    return isTooSoon ? Refusal.SUCCESSOR_TOO_SOON : null;
  }

  private boolean isNew(Address key) {
    return !rows.hasAdd(chat, key) && !retired.contains(key);
  }

  private boolean wasMember(Address key) {
    return !rows.member(chat, key).equals(MemberRow.STRANGER);
  }

  /** Why the node's invitation for the successor of {@code old} is rejected; null if it is not. */
  @Nullable Refusal invitationRefusal(Address old, GroupOp invitation) {
    MemberOp leave = leaveToHonour(old, invitation);
    if (leave == null) {
      return Refusal.NOT_INVITED;
    }
    long attempts = rows.madeBy(chat, old).filter(add -> add.from() > leave.hlc()).count();
    return attempts < MAX_ATTEMPTS ? null : Refusal.TOO_MANY_INVITATIONS;
  }

  /** Returns why a successor's join by the node's invitation is rejected. */
  @Nullable Refusal joinRefusal(Address old, GroupOp join) {
    MemberOp leave = leaveToHonour(old, join);
    return leave != null && join.target().equals(GroupOp.of(leave).successor())
        ? null
        : Refusal.NOT_INVITED;
  }

  /** Returns a key's lock-out op, if its successor may be admitted now. */
  private @Nullable MemberOp leaveToHonour(Address old, GroupOp now) {
    List<Hash> leaves = retired.leavesOf(old);
    // A leave that is not listed came after a removal, or its author's join is unauthorized.
    if (leaves.size() != 1
        || rows.opPosition(chat, leaves.get(0)) == null
        || retired.isReplaced(old)) {
      return null;
    }
    if (roster.lacksApproval(old)) {
      return null;
    }
    MemberOp leave = requireNonNull(rows.op(chat, leaves.get(0)));
    return age(leave.hlc(), now) <= MAX_AGE_MS
            && isNew(requireNonNull(GroupOp.of(leave).successor()))
        ? leave
        : null;
  }

  private static long age(long hlc, GroupOp now) {
    return Hlc.physicalMs(now.hlc()) - Hlc.physicalMs(hlc);
  }
}
