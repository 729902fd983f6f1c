package dev.parley.protocol.membership;

import dev.parley.protocol.Address;
import dev.parley.protocol.Role;

/// A role granted by an authorized Add or Create, and the period in which it was valid.
///
/// @param seniority the seniority of the op in its group
/// @param role the role that the op gave its target
/// @param by the op's author
/// @param from the time at which the grant took effect
/// @param until the time at which another op revoked it, [#OPEN] if none did
/// @param removed whether another user revoked it
/// @param hasAuthority whether the grant can still authorize its target's ops. An admin who has
///   left keeps this authority until a more senior admin acts, because another device may not know
///   of the leave
public record Grant(
    Seniority seniority,
    Role role,
    Address by,
    long from,
    long until,
    boolean removed,
    boolean hasAuthority) {

  public static final long OPEN = Long.MAX_VALUE;

  /// The grant of a new Add.
  public static Grant of(Seniority seniority, GroupOp op, long from) {
    return new Grant(seniority, op.role(), op.author(), from, OPEN, false, op.makesAdmin());
  }

  public boolean isOpen() {
    return until == OPEN;
  }

  public boolean isAdmin() {
    return role == Role.ADMIN;
  }

  /// This grant, revoked by an op unless it was revoked earlier. It never ends before it begins.
  public Grant revokedBy(GroupOp op) {
    return op.hlc() < until
        ? new Grant(
            seniority, role, by, from, Math.max(from, op.hlc()), !op.isGivingUp(), hasAuthority)
        : this;
  }

  public Grant withoutAuthority() {
    return hasAuthority ? new Grant(seniority, role, by, from, until, removed, false) : this;
  }
}
