package dev.parley.protocol.membership;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of a [MemberOp] that decides who is in a group: everything except its proof. This saves
/// memory, since a large group has many ops in memory at once.
public record GroupOp(
    Hash id,
    Address author,
    Address target,
    OpType type,
    Role role,
    ChatKind kind,
    String title,
    List<Hash> prev,
    Terms terms,
    long hlc) {

  /// Orders the ops that revoke the same Add; the first one determines the revocation time.
  static final Comparator<GroupOp> EARLIEST_FIRST =
      Comparator.comparingLong(GroupOp::hlc).thenComparing(GroupOp::id);

  public static GroupOp of(MemberOp op) {
    return of(op, op.terms());
  }

  /// Converts an op without the terms of a create or set_title that do not affect authorization,
  /// since they may be large.
  public static GroupOp withoutPicture(MemberOp op) {
    boolean hasTitle = op.type() == OpType.CREATE || op.type() == OpType.SET_TITLE;
    Terms deciding = Terms.NONE;
    for (Term term : List.of(Term.LISTED, Term.RESPONSES)) {
      deciding = op.terms().has(term) ? deciding.with(term) : deciding;
    }
    return of(op, hasTitle ? deciding : op.terms());
  }

  private static GroupOp of(MemberOp op, Terms terms) {
    return new GroupOp(
        op.key(),
        op.author(),
        op.target(),
        op.type(),
        op.type() == OpType.CREATE ? Role.ADMIN : op.role(),
        op.kind(),
        op.title(),
        op.prev(),
        terms,
        // Clamp the timestamp, since the extreme values are sentinels for "not a member" and "not
        // revoked".
        Math.clamp(op.hlc(), 1, Grant.OPEN - 1));
  }

  public boolean isCreate() {
    return type == OpType.CREATE;
  }

  /// Whether the op makes its target a member or admin.
  public boolean isAdd() {
    return type == OpType.ADD && !role.isLimited() || isCreate();
  }

  public boolean makesAdmin() {
    return isAdd() && role == Role.ADMIN;
  }

  /// Whether the op can revoke its target's role as member or admin: a Remove, or an Add as member.
  public boolean isRevoking() {
    return type == OpType.REMOVE && !role.isLimited() || type == OpType.ADD && role == Role.MEMBER;
  }

  /// Whether the op's author gives up a role: by leaving, or by an Add of themselves as member.
  public boolean isSteppingDown() {
    return isRevoking() && target.equals(author);
  }

  /// Whether the op's author steps down, or gives up a limited role.
  public boolean isGivingUp() {
    return (isRevoking() || type == OpType.REMOVE) && target.equals(author);
  }

  /// Whether this op, if authorized, is a ban, which also revokes concurrent joins of its target. A
  /// removal by the node of a listed group is no ban, since it only mirrors the roster.
  public boolean isBanIn(GroupOp create) {
    boolean isByNode = create.terms.has(Term.LISTED) && author.equals(create.author);
    return type == OpType.REMOVE && !role.isLimited() && !target.equals(author) && !isByNode;
  }

  /// The new key that a leave names. It has a meaning only in a roster.
  public @Nullable Address successor() {
    return type == OpType.REMOVE && isSteppingDown() ? terms.address(Term.SUCCESSOR) : null;
  }

  /// Whether this is a leave that names a successor.
  public boolean isLockOut() {
    return successor() != null;
  }

  /// Returns the lost key that an invitation replaces. Meaningful only in a roster.
  public @Nullable Address replaces() {
    return type == OpType.ADD && role == Role.INVITATION ? terms.address(Term.REPLACES) : null;
  }

  /// Whether the op is a leave that requests an account deletion. Meaningful only in a roster.
  public boolean requestsDeletion() {
    return type == OpType.REMOVE && isSteppingDown() && terms.has(Term.ERASE);
  }

  /// Whether the op can revoke this grant of its target.
  public boolean canRevoke(Grant grant) {
    return isRevoking() && (type == OpType.REMOVE || grant.isAdmin());
  }
}
