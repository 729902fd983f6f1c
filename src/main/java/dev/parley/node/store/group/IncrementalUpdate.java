package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.OpPosition;
import dev.parley.node.store.rows.OpPosition.Part;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.Seniority;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// Updates the rows of a group incrementally for one new op, reading only the few rows that it
/// affects. This works for nearly all ops. It fails for an op that may invalidate ops which its
/// author had not seen, such as the removal of an admin who was active at the same time. Then the
/// group must be replayed.
///
/// The rules are those of [dev.parley.protocol.membership.GroupState], for an op that no op of the
/// trunk names yet. Each method that returns a boolean returns false if the group must be replayed.
final class IncrementalUpdate {

  /// Bounds an incremental update: the maximum number of former admins that one op may terminate,
  /// and of leaves to inspect.
  private static final int MAX_CHANGED = 64;

  /// Bounds an incremental update: the maximum number of invitations that one op may terminate, and
  /// of limited ops that it may keep authorized.
  private static final int MAX_LIMITED = 10_000;

  private final GroupRows rows;
  private final GroupChange change;
  private final Hash chat;
  private final GroupOp op;
  private @Nullable GroupRow group;
  @LateInit private OpAncestors ancestors;
  @LateInit private OpPosition opPosition;
  private boolean empowers;

  IncrementalUpdate(GroupRows rows, GroupChange change, Hash chat, GroupOp op) {
    this.rows = rows;
    this.change = change;
    this.chat = chat;
    this.op = op;
  }

  /// Updates the rows. If the group must be replayed, it changes none that matter.
  boolean run() throws RocksDBException {
    group = rows.row(chat);
    if (op.isCreate()) {
      return create();
    }
    OpPosition known = rows.opPosition(chat, op.id());
    if (group == null || known != null && known.isInTrunk()) {
      return true;
    }
    boolean isKnown = known != null;
    MemberRow author = rows.member(chat, op.author());
    if (author.mayHaveAuthority()) {
      ancestors = new OpAncestors(rows, chat, group.heads(), op.prev());
      if (ancestors.missing() != null) {
        change.recordMissingAncestor(op.id(), ancestors.missing());
        return isKnown || applyLeave();
      }
      if (isKnown || needsReplay(author.membership())) {
        return false;
      }
      Grant authority = authorityOf(requireNonNull(author.membership()));
      if (authority != null) {
        return applyAdminOp(authority);
      }
    }
    // Unauthorized ops get no derived row, since anybody can sign thousands of them.
    LimitedAdd permit = authorizingAdd(op);
    if (permit != null) {
      return applyLimitedOp(permit);
    }
    return isKnown || applyLeave();
  }

  /// Whether the op has granted its target a role that may authorize stored ops of that key.
  boolean mayAuthorizeStoredOps() {
    return empowers;
  }

  private boolean create() throws RocksDBException {
    if (group != null) {
      // Of several Creates, the one with the lowest id wins.
      return op.id().compareTo(group.created()) >= 0;
    }
    opPosition = OpPosition.after(List.of(), op, Part.COVERED);
    Group created = Group.of(op, op.title());
    group = new GroupRow(created, op.id(), seniority(), List.of(op.id()), 0, false);
    return applyAuthorized(group, false);
  }

  private Seniority seniority() {
    return opPosition.seniority(op.id());
  }

  /// Adds an authorized op to the trunk, gives its target the role, and writes all changes.
  private boolean applyAuthorized(GroupRow next, boolean isLimitedOp) throws RocksDBException {
    ChatKind kind = existingGroup().group().kind();
    LimitedAdd limited = LimitedAdd.of(op, kind, seniority(), opPosition.time());
    if (isNamedByLeave(op) || op.isAdd() && change.membership(op.target()) == null) {
      return false;
    }
    // Whether an Add lifts a ban, or is revoked by it, depends on ancestry.
    if (op.isAdd()
        && (isLimitedOp || existingGroup().group().isListed())
        && rows.hasBan(chat, op.target())) {
      return false;
    }
    if (limited != null) {
      change.limited(limited);
    } else if (op.isAdd()) {
      List<Grant> grants = new ArrayList<>(requireNonNull(change.membership(op.target())).grants());
      grants.add(Grant.of(seniority(), op, opPosition.time()));
      grants.sort(Comparator.comparing(Grant::seniority));
      change.membership(op.target(), grants);
    }
    empowers = limited != null || op.makesAdmin();
    change.rows(GroupRows.rowsOf(chat, kind, op, seniority(), isLimitedOp));
    change.putPosition(op.id(), opPosition);
    change.list(op);
    change.write(next, op.id());
    return true;
  }

  /// Whether an op that enters the trunk may change the effect of a leave that came before it.
  private boolean isNamedByLeave(GroupOp entering) {
    List<Address> leavers = rows.leaversNaming(chat, entering.id()).limit(MAX_CHANGED + 1).toList();
    return leavers.size() > MAX_CHANGED
        || leavers.stream().anyMatch(key -> key.equals(op.target()) || rows.hasAdd(chat, key));
  }

  // Ops of invitations and nodes.

  /// Returns the Add of an invitation or node that authorizes the op.
  private @Nullable LimitedAdd authorizingAdd(GroupOp it) {
    LimitedAdd add =
        it.prev().size() == 1 ? rows.limited(chat, it.author(), it.prev().getFirst()) : null;
    // A terminator descends from all ops that stay authorized, so those are in the trunk already.
    return add != null && !add.ended() && add.permits(it) ? add : null;
  }

  private boolean applyLimitedOp(LimitedAdd permit) throws RocksDBException {
    opPosition = OpPosition.after(List.of(rows.opPosition(chat, permit.id())), op, Part.LOOSE);
    change.limited(permit.usedAt(opPosition.time()));
    if (existingGroup().group().kind() == ChatKind.NETWORK) {
      GroupOp link = GroupOp.of(requireNonNull(rows.op(chat, permit.id())));
      change.rows(GroupRows.rowsOfSuccession(chat, link, op));
    }
    return applyAuthorized(existingGroup(), true);
  }

  // Unauthorized ops.

  /// Applies an op outside the trunk. It has an effect only if its author gives up a role.
  private boolean applyLeave() throws RocksDBException {
    if (!op.isGivingUp() || !rows.hasAdd(chat, op.author())) {
      return true;
    }
    List<Hash> named = op.prev().stream().filter(this::isInTrunk).toList();
    Membership membership = change.membership(op.author());
    if (named.isEmpty() || membership == null) {
      return named.isEmpty();
    }
    ancestors = new OpAncestors(rows, chat, existingGroup().heads(), named);
    opPosition = ancestors.positionOf(op, Part.LEAVE);
    List<Grant> grants =
        membership.grants().stream()
            .filter(grant -> op.canRevoke(grant) && opPosition.time() <= grant.until())
            .toList();
    List<LimitedAdd> adds =
        rows.limited(chat, op.author())
            .filter(add -> add.isRemovedBy(op) && opPosition.time() <= add.until())
            .limit(MAX_CHANGED + 1)
            .toList();
    List<Grant> seenGrants = grants.stream().filter(this::isSeen).toList();
    List<LimitedAdd> seenAdds = adds.stream().filter(add -> ancestors.contains(add.id())).toList();
    if (adds.size() > MAX_CHANGED) {
      return false;
    }
    boolean seesAll = seenGrants.size() == grants.size() && seenAdds.size() == adds.size();
    boolean isUndecided = !seesAll && ancestors.unseen() == null;
    boolean revokesAuthority = seenGrants.stream().anyMatch(Grant::hasAuthority);
    // Replay if a role is already revoked, since another op may then drop out of the list for
    // clients.
    boolean isAlreadyRevoked =
        !seenGrants.stream().allMatch(Grant::isOpen)
            || !seenAdds.stream().allMatch(LimitedAdd::isOpen);
    if (isUndecided || revokesAuthority || isAlreadyRevoked) {
      return false;
    }
    if (!seenGrants.isEmpty()) {
      change.membership(
          op.author(),
          membership.grants().stream()
              .map(grant -> seenGrants.contains(grant) ? grant.revokedBy(op) : grant)
              .toList());
    } else if (seenAdds.isEmpty()) {
      return true;
    }
    seenGrants.forEach(this::recordDeletion);
    seenAdds.forEach(add -> change.limited(add.revokedAt(opPosition.time(), false)));
    change.putPosition(op.id(), opPosition);
    change.list(op);
    change.write(existingGroup(), op.id());
    return true;
  }

  /// Records a request for account deletion, given a grant that the op is the first to revoke.
  private void recordDeletion(Grant revoked) {
    if (!op.requestsDeletion() || existingGroup().group().kind() != ChatKind.NETWORK) {
      return;
    }
    LimitedAdd link = rows.linkOf(chat, revoked);
    if (link == null || !rows.needsApproval(chat, link.id())) {
      change.rows(GroupRows.rowsOfDeletion(chat, op));
    }
  }

  private boolean isInTrunk(Hash id) {
    OpPosition its = rows.opPosition(chat, id);
    return its != null && its.isInTrunk();
  }

  // Ops of admins.

  /// Whether the derived rows cannot decide if the op and its ancestors are authorized.
  private boolean needsReplay(@Nullable Membership author) {
    if (author == null
        || existingGroup().needsReplay()
        || ancestors.isTooLarge()
        || ancestors.unseen() == null) {
      return true;
    }
    // The author may have left by an op that is not an ancestor of this one.
    boolean hasLeft =
        author.grants().stream().anyMatch(grant -> grant.hasAuthority() && !grant.isOpen());
    return hasLeft && !ancestors.unseen().isEmpty()
        || ancestors.outside().stream().anyMatch(this::mayBeAuthorized);
  }

  private boolean mayBeAuthorized(GroupOp it) {
    return !it.isCreate()
        && (rows.member(chat, it.author()).mayHaveAuthority() || authorizingAdd(it) != null);
  }

  /// Returns the oldest grant that authorizes the op; null if the op is unauthorized.
  private @Nullable Grant authorityOf(Membership author) {
    return author.grants().stream()
        .filter(grant -> grant.hasAuthority() && grant.isOpen() && isSeen(grant))
        .findFirst()
        .orElse(null);
  }

  private boolean isSeen(Grant grant) {
    return ancestors.contains(grant.seniority().op());
  }

  private boolean applyAdminOp(Grant authority) throws RocksDBException {
    opPosition = ancestors.positionOf(op, Part.COVERED);
    GroupRow next = next();
    if (next.heads().size() > Limits.PREV_OPS
        || ancestors.outside().stream().anyMatch(it -> it.isGivingUp() || isNamedByLeave(it))
        || mayInvalidateUnseen()
        || !terminateDepartedAdmins(authority)
        || !revokeGrants(authority)
        || !recordBan()
        || !terminateLimitedAdds()) {
      return false;
    }
    ancestors.uncovered().forEach((id, its) -> change.putPosition(id, its.asCovered()));
    ancestors.outside().forEach(change::list);
    return applyAuthorized(next, false);
  }

  /// Whether the op may invalidate an unseen op. The author of that op may lose admin authority
  /// because this op revokes it, or because that author gave it up and this op has seen that.
  private boolean mayInvalidateUnseen() {
    return requireNonNull(ancestors.unseen()).stream()
        .map(id -> requireNonNull(rows.op(chat, id)).author())
        .distinct()
        .anyMatch(user -> {
          boolean isTaken = op.isRevoking() && user.equals(op.target());
          Membership its = rows.member(chat, user).membership();
          return its == null
              || its.grants().stream()
                  .anyMatch(grant -> grant.isAdmin() && (isTaken || !grant.isOpen()));
        });
  }

  /// Terminates the authority of junior admins who have left, which lasts until a more senior admin
  /// acts.
  private boolean terminateDepartedAdmins(Grant authority) {
    List<Address> left =
        rows.leftAfter(chat, authority.seniority()).limit(MAX_CHANGED + 1).toList();
    for (Address user : left) {
      Membership membership = change.membership(user);
      if (!requireNonNull(ancestors.unseen()).isEmpty()
          || membership == null
          || left.size() > MAX_CHANGED) {
        return false;
      }
      change.membership(
          user,
          membership.grants().stream()
              .map(grant ->
                  !grant.isOpen() && authority.seniority().isSeniorTo(grant.seniority())
                      ? grant.withoutAuthority()
                      : grant)
              .toList());
    }
    return true;
  }

  private boolean revokeGrants(Grant authority) {
    if (!op.isRevoking()) {
      return true;
    }
    Membership before = change.membership(op.target());
    if (before == null) {
      return false;
    }
    List<Grant> grants = new ArrayList<>();
    for (Grant grant : before.grants()) {
      boolean isTargeted = op.canRevoke(grant) && isSeen(grant);
      boolean overrules =
          isTargeted && (!grant.isAdmin() || authority.seniority().isSeniorTo(grant.seniority()));
      boolean revokes = overrules || isTargeted && op.isSteppingDown();
      if (revokes && movesRevocation(grant.until())) {
        return false;
      }
      if (revokes && grant.isOpen()) {
        recordDeletion(grant);
      }
      Grant updated = overrules ? grant.withoutAuthority() : grant;
      grants.add(revokes ? updated.revokedBy(op) : updated);
    }
    change.membership(op.target(), grants);
    return true;
  }

  private boolean recordBan() {
    // A purge may have deleted the create.
    MemberOp create = op.type() == OpType.REMOVE ? rows.op(chat, existingGroup().created()) : null;
    if (create == null || !op.isBanIn(GroupOp.of(create))) {
      return true;
    }
    change.rows(GroupRows.rowsOfBan(chat, op));
    return requireNonNull(change.membership(op.target())).grants().stream()
        .allMatch(
            grant -> isSeen(grant) || grant.until() < op.hlc() || rows.linkOf(chat, grant) == null);
  }

  /// Whether the op may replace another one as the first that revokes an Add.
  private boolean movesRevocation(long until) {
    return until != Grant.OPEN && opPosition.time() <= until;
  }

  private boolean terminateLimitedAdds() {
    int budget = MAX_LIMITED;
    for (Iterator<LimitedAdd> adds = Invitations.terminatedBy(rows, chat, op); adds.hasNext(); ) {
      LimitedAdd add = adds.next();
      budget -= 1 + add.used();
      if (budget < 0) {
        return false;
      }
      if (ancestors.contains(add.id())) {
        if (movesRevocation(add.until())
            || !rows.addedBy(chat, add.id()).allMatch(kept -> ancestors.contains(kept.getKey()))) {
          return false;
        }
        change.limited(add.revokedAt(opPosition.time(), true));
      }
    }
    return true;
  }

  private GroupRow next() {
    GroupRow before = existingGroup();
    List<Hash> heads = new ArrayList<>(before.heads());
    heads.retainAll(ancestors.unseen());
    heads.add(op.id());
    heads.sort(null);
    boolean titles = op.type() == OpType.SET_TITLE && before.titled().isSeniorTo(seniority());
    return new GroupRow(
        titles ? before.group().withTitle(op.title()) : before.group(),
        before.created(),
        titles ? seniority() : before.titled(),
        heads,
        before.members(),
        false);
  }

  private GroupRow existingGroup() {
    return requireNonNull(group);
  }
}
