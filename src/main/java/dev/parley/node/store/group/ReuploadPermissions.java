package dev.parley.node.store.group;

import static dev.parley.node.store.rows.Verdict.accepted;
import static dev.parley.node.store.rows.Verdict.rejectIf;
import static dev.parley.node.store.rows.Verdict.rejected;
import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.OpPosition;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.node.store.rows.Verdict;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.MemberOp;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Authorizes the ops of one re-upload request. Anybody who has a copy of an op can send it, and
/// its author can backdate it. So each op must be effective under its author's current authority,
/// and a join needs an admin who vouches for it. The derived rows of the op's group must be
/// current.
public final class ReuploadPermissions {

  private final GroupRows rows;
  private final RosterRows roster;
  private final Address caller;

  /// The limited ops of the request that are not stored, but that an admin's op may reference.
  private final Map<Hash, MemberOp> buffered = new HashMap<>();

  public ReuploadPermissions(Database database, Address caller) {
    this.rows = new GroupRows(database);
    this.roster = new RosterRows(database);
    this.caller = caller;
  }

  /// Whether the caller is an admin of the group itself, and so may vouch for its ops.
  public boolean isCallerAdmin(Hash chat) {
    return rows.role(chat, caller) == Role.ADMIN && isInNetwork(caller);
  }

  /// Whether a key may use the node.
  public boolean isInNetwork(Address key) {
    return roster.id() == null || roster.statusOf(key).isPerson();
  }

  private boolean isByAdmin(MemberOp op) {
    return rows.role(op.chat(), op.author()) == Role.ADMIN && isAuthorAdmitted(op);
  }

  /// Whether an op's author is acceptable for a re-upload. An admin or the successor may upload the
  /// ops of a key that has left the network, since later ops need them as ancestors. A node is the
  /// author of ops in its listed groups.
  private boolean isAuthorAdmitted(MemberOp op) {
    return isInNetwork(op.author())
        || !op.chat().equals(roster.id())
            && (roster.statusOf(op.author()) == RosterStatus.NODE
                || isCallerAdmin(op.chat())
                || isCallerSuccessorOf(op.author()));
  }

  private boolean isCallerSuccessorOf(Address key) {
    return isInNetwork(caller) && roster.retired().earlierKeys(caller).contains(key);
  }

  /// Authorizes a create. A second one could displace the first.
  public Verdict checkCreate(MemberOp create) {
    if (rows.row(create.chat()) != null) {
      return rejected(Refusal.EXISTS);
    }
    if (ListedRules.impersonatesNode(rows, roster, create.chat(), GroupOp.of(create))) {
      return rejected(Refusal.INVALID);
    }
    return rejectIf(!isAuthorAdmitted(create), Refusal.NOT_ADMIN);
  }

  // Limited ops.

  /// Whether the link that an op references permits it, even if that has expired, is used up or has
  /// ended.
  public boolean isLimited(MemberOp op) {
    return addOf(op) != null;
  }

  /// Whether a limited op would be unauthorized, because an admin who had not seen it has
  /// terminated its invitation.
  public boolean isUnauthorized(MemberOp op) {
    return requireNonNull(addOf(op)).ended();
  }

  private @Nullable LimitedAdd addOf(MemberOp op) {
    if (op.prev().size() != 1) {
      return null;
    }
    LimitedAdd add = rows.limited(op.chat(), op.author(), op.prev().getFirst());
    return add != null && add.permits(GroupOp.of(op)) ? add : null;
  }

  /// Buffers a limited op, which later ops of the request may reference.
  public void buffer(MemberOp op) {
    buffered.put(op.key(), op);
  }

  /// Removes an op from the buffer once it is stored.
  public void unbuffer(MemberOp op) {
    buffered.remove(op.key());
  }

  private boolean isBuffered(Hash chat, Hash id) {
    return buffered.containsKey(id) && buffered.get(id).chat().equals(chat);
  }

  /// Returns the buffered joins that an op references.
  public List<MemberOp> bufferedParents(MemberOp op) {
    return op.prev().stream()
        .filter(id -> isBuffered(op.chat(), id))
        .map(id -> requireNonNull(buffered.get(id)))
        .toList();
  }

  /// Authorizes limited ops of a group together. An unauthorized one admits nobody, and is accepted
  /// because another op needs it as an ancestor.
  public Verdict checkLimitedOps(Hash chat, List<MemberOp> ops) {
    if (!ops.stream().allMatch(this::isLimited)) {
      return rejected(Refusal.STALE_PREV);
    }
    long newcomers =
        ops.stream()
            .filter(op -> !isUnauthorized(op))
            .filter(op -> op.role() == Role.MEMBER && rows.role(chat, op.target()) == null)
            .count();
    boolean fits =
        newcomers == 0 || LimitedPermissions.hasRoom(requireNonNull(rows.row(chat)), newcomers);
    return rejectIf(!fits, Refusal.GROUP_FULL);
  }

  // Ops of admins, and leaves.

  /// Runs the cheap checks, which read only a few rows, on an op that is neither a create nor
  /// limited.
  public Verdict precheck(MemberOp op) {
    Hash chat = op.chat();
    if (GroupOp.of(op).isGivingUp()) {
      // Once an admin's leave is stored, that admin's earlier ops can no longer be re-uploaded.
      // Deferring it is safe, since a key outside the network reads nothing.
      if (rows.role(chat, op.author()) == Role.ADMIN
          && !isInNetwork(op.author())
          && !hasAncestors(op)) {
        return rejected(Refusal.STALE_PREV);
      }
      // An applicant cannot leave, or anybody could empty the waiting list and fill it again.
      boolean isApplicant = chat.equals(roster.id()) && roster.hasOpenRequest(op.author());
      boolean isEffective = revocableBy(op).findAny().isPresent() || locksOutFormerMember(op);
      // The thief of a replaced key could backdate its leave, and so hide all that it has written.
      boolean isVouchedFor = op.role().isLimited() || isAuthorAdmitted(op) || isCallerAdmin(chat);
      return rejectIf(isApplicant || !isEffective, Refusal.NOT_MEMBER)
          .and(() -> rejectIf(!isVouchedFor, Refusal.NOT_ADMIN));
    }
    if (!isByAdmin(op) || ListedRules.impersonatesNode(rows, roster, chat, GroupOp.of(op))) {
      return rejected(Refusal.NOT_ADMIN);
    }
    return rejectIf(!hasAncestors(op), Refusal.STALE_PREV);
  }

  /// Whether an op is the lock-out of a key that is out of the roster already. It revokes no add,
  /// but ends an account deletion by the key's thief.
  public boolean locksOutFormerMember(MemberOp op) {
    return op.chat().equals(roster.id())
        && GroupOp.of(op).isLockOut()
        && rows.member(op.chat(), op.author()).hasLostRole()
        && hasAncestors(op);
  }

  private boolean hasAncestors(MemberOp op) {
    Hash chat = op.chat();
    return storedPrev(op).stream()
        .allMatch(id -> rows.op(chat, id) != null && rows.awaitedBy(chat, id) == null);
  }

  /// Whether an op would be authorized as a current admin's, if the buffered ops were stored.
  public boolean isAuthorizedByAdmin(MemberOp op) {
    Membership author = rows.member(op.chat(), op.author()).membership();
    if (!isByAdmin(op) || author == null) {
      return false;
    }
    GroupRow group = requireNonNull(rows.row(op.chat()));
    OpAncestors ancestors = new OpAncestors(rows, op.chat(), group.heads(), storedPrev(op));
    return ancestors.missing() == null
        && !ancestors.isTooLarge()
        && author.grants().stream()
            .filter(grant -> grant.isAdmin() && grant.isOpen())
            .map(grant -> grant.seniority().op())
            .anyMatch(add -> add.equals(group.created()) || ancestors.contains(add));
  }

  /// Whether an op would revoke an Add of its own author.
  public boolean revokesOwnAdd(MemberOp op) {
    Hash chat = op.chat();
    List<Hash> named = op.prev().stream().filter(id -> isInTrunk(chat, id)).toList();
    if (!GroupOp.of(op).isGivingUp() || named.isEmpty()) {
      return false;
    }
    OpAncestors ancestors =
        new OpAncestors(rows, chat, requireNonNull(rows.row(chat)).heads(), named);
    return !ancestors.isTooLarge() && revocableBy(op).anyMatch(ancestors::contains);
  }

  /// Authorizes a lock-out or a replacement link, as if it were new.
  public Verdict checkRetirement(MemberOp op) {
    return checkInRoster(op, KeyReplacementRules::checkRetirement);
  }

  /// Authorizes a join that no admin's op references.
  public Verdict checkJoin(MemberOp join) {
    return checkInRoster(join, KeyReplacementRules::checkJoin)
        .and(() -> checkLimitedOps(join.chat(), List.of(join)));
  }

  /// Applies a rule for new ops of the roster. A redundant op is stored, as others may descend from
  /// it.
  private Verdict checkInRoster(
      MemberOp op, BiFunction<KeyReplacementRules, GroupOp, Verdict> rule) {
    return op.chat().equals(roster.id())
            && rule.apply(new KeyReplacementRules(rows, roster), GroupOp.of(op))
                instanceof Verdict.Rejected rejected
        ? rejected
        : accepted();
  }

  /// Returns the author's unrevoked Adds that an op revokes if it descends from them.
  private Stream<Hash> revocableBy(MemberOp op) {
    GroupOp it = GroupOp.of(op);
    if (op.role().isLimited()) {
      return rows.limited(op.chat(), op.author())
          .filter(add ->
              add.isOpen()
                  && add.isRemovedBy(it)
                  && !Invitations.isKeyKnownToMembers(rows, roster, op.chat(), add))
          .map(LimitedAdd::id);
    }
    return Stream.ofNullable(rows.member(op.chat(), op.author()).membership())
        .flatMap(its -> its.grants().stream())
        .filter(grant -> grant.isOpen() && it.canRevoke(grant))
        .map(grant -> grant.seniority().op());
  }

  /// Returns an op's parents, with each buffered op replaced by the Add that authorizes it.
  private List<Hash> storedPrev(MemberOp op) {
    return Stream.concat(bufferedParents(op).stream(), Stream.of(op))
        .flatMap(one -> one.prev().stream())
        .filter(id -> !isBuffered(op.chat(), id))
        .distinct()
        .toList();
  }

  private boolean isInTrunk(Hash chat, Hash id) {
    OpPosition opPosition = rows.opPosition(chat, id);
    return opPosition != null && opPosition.isInTrunk();
  }
}
