package dev.parley.node.store.group;

import static dev.parley.node.store.rows.Verdict.accepted;
import static dev.parley.node.store.rows.Verdict.rejectIf;
import static dev.parley.node.store.rows.Verdict.rejected;
import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Refusal;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.Verdict;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.Seniority;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Authorizes a membership op that a member or admin submits to this node. The op is accepted only
/// if it has the effect that the client expects. Ops from peers are always stored.
final class GroupPermissions {

  /// The maximum number of missing ancestors that a rejection lists. A chain of ops in one request
  /// can reference that many.
  private static final int MAX_UNSEEN = 1_400;

  private final GroupRows rows;
  private final Hash chat;
  private final GroupOp op;
  private final boolean undo;
  private final boolean isReplaying;

  /// Limited ops, not yet referenced by any admin, that the op must descend from but does not.
  private final Set<Hash> unreferenced = new LinkedHashSet<>();

  private boolean lacksCovered;

  /// The op's ancestors. Null if unknown; the op is then assumed to descend from all others.
  private @Nullable OpAncestors ancestors;

  /// @param undo whether the client deliberately undoes ops of other users
  /// @param isReplaying whether the rows do not reflect all stored ops yet
  GroupPermissions(GroupRows rows, Hash chat, GroupOp op, boolean undo, boolean isReplaying) {
    this.rows = rows;
    this.chat = chat;
    this.op = op;
    this.undo = undo;
    this.isReplaying = isReplaying;
  }

  Verdict check() {
    GroupRow group = rows.row(chat);
    if (op.isCreate()) {
      return rejectIf(group != null, Refusal.EXISTS);
    }
    MemberRow author = rows.member(chat, op.author());
    if (group == null || !author.isMember()) {
      return rejected(rows.notMember(chat, op.author()));
    }
    boolean leaves = op.type() == OpType.REMOVE && op.isSteppingDown();
    if (!leaves && !author.isAdmin()) {
      return rejected(Refusal.NOT_ADMIN);
    }
    boolean isForRoster =
        op.role() == Role.NODE
            || op.type() == OpType.PURGE
            || op.type() == OpType.CONFIGURE
                && !op.terms().without(Term.DESCRIPTION).without(Term.PINS).isEmpty();
    if (isForRoster && group.group().kind() != ChatKind.NETWORK) {
      return rejected(Refusal.INVALID);
    }

    boolean isUndoByAdmin = undo && author.isAdmin();
    boolean hasEnoughAncestors = loadAncestors(group, isUndoByAdmin);
    if (!hasEnoughAncestors) {
      return missingAncestors();
    }
    // A title change must descend from the current title's op, which could otherwise win the
    // conflict.
    if (op.type() == OpType.SET_TITLE && !isSeen(group.titled().op())) {
      return missingAncestors();
    }
    // A thief who keeps signing ops with an admin's key must not be able to delay its lock-out.
    if (isUndoByAdmin && op.isLockOut()) {
      return accepted();
    }
    return checkEffectOnTarget(author, rows.member(chat, op.target()));
  }

  /// Loads the op's ancestors. Returns false if some are missing, or if the op is too far behind
  /// the heads.
  private boolean loadAncestors(GroupRow group, boolean mayLag) {
    OpAncestors found = new OpAncestors(rows, chat, group.heads(), op.prev());
    if (found.missing() != null) {
      return false;
    }
    if (isReplaying && (found.isTooLarge() || !found.outside().isEmpty())) {
      return true;
    }
    if (found.isTooLarge() || found.unseen() == null) {
      return mayLag;
    }
    ancestors = found;
    return true;
  }

  private boolean isSeen(Hash id) {
    return ancestors == null || ancestors.contains(id);
  }

  private Verdict checkEffectOnTarget(MemberRow author, MemberRow target) {
    if (op.type() == OpType.REMOVE && hasNothingToRemove(target)) {
      return rejected(Refusal.NOT_FOUND);
    }
    if (needsAllHeads(target) && !undo && hasUnseenOps()) {
      return missingAncestors();
    }
    Seniority authority = null;
    if (!op.isSteppingDown()) {
      authority = author.membership() == null ? author.rank() : seenAuthority(author.membership());
      if (authority == null) {
        return missingAncestors();
      }
    }
    boolean removesPerson = op.type() == OpType.REMOVE && !op.role().isLimited();
    boolean undoesAdmin = undo && authority != null && outranks(authority, target);
    if (removesPerson && !target.isMember() && !undoesAdmin) {
      return rejected(Refusal.NOT_FOUND);
    }
    if (removesPerson && target.isMember() && target.membership() == null) {
      requireJoins(requireNonNull(target.by()));
    }
    for (Grant grant : revokedGrants(target, undoesAdmin)) {
      boolean lacksSeniority =
          grant.isAdmin() && authority != null && !authority.isSeniorTo(grant.seniority());
      if (lacksSeniority) {
        return rejected(Refusal.NOT_ADMIN);
      }
      boolean isExempt = undoesAdmin && hasUnseenGrantor(grant);
      if (!isExempt) {
        requireAncestor(grant.seniority().op());
      }
    }
    if (author.isAdmin() && ancestors != null) {
      requireTerminatedAdds();
    }
    return lacksCovered || !unreferenced.isEmpty() ? missingAncestors() : accepted();
  }

  /// An undo may still remove somebody who is no longer a member.
  private boolean hasNothingToRemove(MemberRow target) {
    return op.role().isLimited() ? !hasLimitedRoleToRemove() : !target.isMember() && !undo;
  }

  /// Whether the op could outrank or invalidate ops that the client has not seen.
  private boolean needsAllHeads(MemberRow target) {
    boolean revokesAdmin = op.isRevoking() && target.isAdmin() && !op.isLockOut();
    boolean changesTerms = op.type() == OpType.CONFIGURE && !op.terms().isEmpty();
    return op.makesAdmin() || revokesAdmin || changesTerms;
  }

  private boolean hasUnseenOps() {
    return ancestors != null && !requireNonNull(ancestors.unseen()).isEmpty();
  }

  /// Returns the target's open grants that the op revokes.
  private List<Grant> revokedGrants(MemberRow target, boolean undoesAdmin) {
    return open(target.membership()).stream()
        .filter(op::canRevoke)
        // An undo invalidates the op by which the admin has stepped down.
        .filter(grant -> !(undoesAdmin && grant.by().equals(op.target())))
        .toList();
  }

  private Verdict missingAncestors() {
    return new Verdict.MissingAncestors(List.copyOf(unreferenced));
  }

  /// Whether an undo need not reference a grant, because it comes from a link or an admin whose own
  /// Add is not an ancestor of the op. The target may have created these, and referencing them
  /// would keep all its earlier ops authorized.
  private boolean hasUnseenGrantor(Grant grant) {
    Membership giver = rows.member(chat, grant.by()).membership();
    return giver == null
        || giver.grants().stream().noneMatch(its -> its.isAdmin() && isSeen(its.seniority().op()))
            && rows.limited(chat, grant.by()).limit(MAX_UNSEEN).noneMatch(add -> isSeen(add.id()));
  }

  private boolean hasLimitedRoleToRemove() {
    return rows.limited(chat, op.target()).anyMatch(add -> add.isRemovedBy(op) && !add.ended());
  }

  /// Whether the op can terminate an admin grant of its target, even if the target has stepped
  /// down.
  private boolean outranks(Seniority authority, MemberRow target) {
    // Assume seniority if the target's grants overflow its row, or an admin could evade removal
    // with many Adds.
    return target.membership() == null
        || target.membership().grants().stream()
            .anyMatch(grant ->
                grant.isAdmin()
                    && authority.isSeniorTo(grant.seniority())
                    && isSeen(grant.seniority().op()));
  }

  /// Requires the op to descend from the target's joins by a link. Needed if the target's grants
  /// overflow its row, which then does not record how it joined.
  private void requireJoins(Address link) {
    for (LimitedAdd add : rows.limited(chat, link).limit(MAX_UNSEEN).toList()) {
      rows.addedBy(chat, add.id())
          .filter(join -> join.getValue().equals(op.target()))
          .takeWhile(_ -> unreferenced.size() < MAX_UNSEEN)
          .forEach(join -> requireAncestor(join.getKey()));
    }
  }

  /// Requires the op to descend from the invitations and nodes that it terminates, and from their
  /// adds.
  private void requireTerminatedAdds() {
    if (undo) {
      rows.limited(chat, op.target())
          .filter(add -> add.isRemovedBy(op) && !add.ended())
          .limit(MAX_UNSEEN)
          .forEach(add -> requireAncestor(add.id()));
      return;
    }
    for (Iterator<LimitedAdd> adds = Invitations.terminatedBy(rows, chat, op);
        adds.hasNext() && unreferenced.size() < MAX_UNSEEN; ) {
      LimitedAdd add = adds.next();
      int before = unreferenced.size();
      rows.addedBy(chat, add.id())
          .takeWhile(_ -> unreferenced.size() < MAX_UNSEEN)
          .forEach(added -> requireAncestor(added.getKey()));
      // An op that descends from a limited op also descends from the Add that authorizes it.
      if (unreferenced.size() == before) {
        requireAncestor(add.id());
      }
    }
  }

  /// Records an op as missing, unless the checked op descends from it.
  private void requireAncestor(Hash id) {
    if (isSeen(id)) {
      return;
    }
    if (requireNonNull(ancestors).isCovered(id)) {
      lacksCovered = true;
    } else {
      unreferenced.add(id);
    }
  }

  private @Nullable Seniority seenAuthority(Membership author) {
    return open(author).stream()
        .filter(Grant::isAdmin)
        .map(Grant::seniority)
        .filter(seniority -> isSeen(seniority.op()))
        .findFirst()
        .orElse(null);
  }

  private static List<Grant> open(@Nullable Membership membership) {
    return membership == null
        ? List.of()
        : membership.grants().stream().filter(Grant::isOpen).toList();
  }
}
