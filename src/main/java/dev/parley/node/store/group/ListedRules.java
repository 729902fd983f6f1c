package dev.parley.node.store.group;

import static dev.parley.node.store.rows.Verdict.rejected;
import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.ListedGroup;
import dev.parley.node.bus.ListedGroup.Action;
import dev.parley.node.bus.ListedGroup.State;
import dev.parley.node.bus.ListedGroup.Task;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.OpPosition;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.node.store.rows.Verdict;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.Seniority;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The membership and role rules of one listed group, documented in the protocol under "Listed
/// groups". An instance caches its reads, so use it for only one query or op.
final class ListedRules {

  /// How often a member may join one group in a day.
  private static final int MAX_JOINS_PER_DAY = 3;

  /// The maximum number of one key's adds to inspect, since a hostile node can store any number of
  /// unauthorized ones.
  private static final int MAX_CHECKED_ADDS = 4;

  /// The depth of an op that names only the create.
  private static final int SENIOR_DEPTH = 1;

  /// The depth of the founder's add. The node's later adds of admins are for new keys.
  private static final int FOUNDER_DEPTH = 2;

  private final GroupRows rows;
  private final RosterRows roster;
  private final Hash chat;
  private final GroupRow group;
  private final Address node;
  private final @Nullable Address creator;

  private ListedRules(
      GroupRows rows, RosterRows roster, Hash chat, GroupRow group, MemberOp create) {
    this.rows = rows;
    this.roster = roster;
    this.chat = chat;
    this.group = group;
    this.node = create.author();
    this.creator = create.terms().address(Term.INVITER);
  }

  /// Returns a chat's rules; null unless it is a listed group that a node of the network has
  /// created.
  static @Nullable ListedRules of(GroupRows rows, RosterRows roster, Hash chat) {
    GroupRow group = rows.row(chat);
    MemberOp create =
        group == null || !group.group().isListed() ? null : rows.op(chat, group.created());
    return group == null || create == null || !roster.isOrWasNode(create.author())
        ? null
        : new ListedRules(rows, roster, chat, group, create);
  }

  /// Whether somebody else has signed an op that is reserved for a node: the create of a listed
  /// group, or a link into one.
  static boolean impersonatesNode(GroupRows rows, RosterRows roster, Hash chat, GroupOp op) {
    if (op.isCreate()) {
      return op.terms().has(Term.LISTED) && !roster.isOrWasNode(op.author());
    }
    ListedRules listed =
        op.type() == OpType.ADD && op.role() == Role.INVITATION ? of(rows, roster, chat) : null;
    return listed != null && !listed.node.equals(op.author());
  }

  Address node() {
    return node;
  }

  /// Returns the key of the open link, even if the link was revoked.
  Optional<Address> linkKey() {
    return rows.madeBy(chat, node).map(LimitedAdd::key).findFirst();
  }

  /// The add of the open link. Only an admin can end it, not its own key.
  private @Nullable Hash link() {
    return rows.madeBy(chat, node)
        .filter(add -> !add.ended())
        .map(LimitedAdd::id)
        .findFirst()
        .orElse(null);
  }

  /// @param keys the reader's current key, and then the earlier ones
  ListedGroup describe(List<Address> keys, boolean forEveryone) {
    int admins =
        (int)
            rows.ids(GroupKeys.prefix(chat, GroupKeys.ADMIN))
                .filter(add -> !add.equals(group.created()))
                .count();
    Membership last = lastMembership(keys);
    return new ListedGroup(
        chat,
        group.group().kind(),
        group.group().title(),
        group.people(),
        admins,
        node,
        creator,
        link(),
        forEveryone,
        last != null,
        stateOf(keys, last, forEveryone));
  }

  private State stateOf(List<Address> keys, @Nullable Membership last, boolean forEveryone) {
    if (rows.role(chat, keys.getFirst()) != null) {
      return State.MEMBER;
    }
    if (isBanned(keys)) {
      return State.BANNED;
    }
    if (last == null) {
      return forEveryone ? State.DUE : State.OPEN;
    }
    boolean hasLeft =
        !last.isMember()
            && last.departures().stream()
                .anyMatch(grant -> grant.until() == last.removedAt() && !grant.removed());
    return hasLeft ? State.OPEN : State.DUE;
  }

  /// Returns the membership of the first of these keys that was ever in the group.
  private @Nullable Membership lastMembership(List<Address> keys) {
    return keys.stream()
        .map(key -> rows.member(chat, key).membership())
        .filter(its -> its != null && !its.grants().isEmpty())
        .findFirst()
        .orElse(null);
  }

  /// Whether one of a person's keys is banned, and no admin has added a newer one. The group rules
  /// cover only the banned key itself: successors are known to the roster alone.
  private boolean isBanned(List<Address> keys) {
    if (roster.statusOf(keys.getFirst()) == RosterStatus.ADMIN) {
      return false;
    }
    for (Address key : keys) {
      MemberRow row = rows.member(chat, key);
      // If the grants overflow their row, the daily limit of joins cannot be checked.
      if (row.membership() == null || rows.hasBan(chat, key)) {
        return !row.isMember();
      }
      if (row.membership().grants().stream().anyMatch(grant -> rows.linkOf(chat, grant) == null)) {
        return false;
      }
    }
    return false;
  }

  /// Whether a banned admin of the network has joined, and needs the add that lifts the ban.
  boolean awaitsUnban(Address key) {
    if (roster.statusOf(key) != RosterStatus.ADMIN
        || rows.role(chat, key) != null
        || !rows.hasBan(chat, key)) {
      return false;
    }
    Hash link = link();
    return link != null
        && rows.addedBy(chat, link)
            .filter(join -> join.getValue().equals(key))
            .map(join -> rows.opPosition(chat, join.getKey()))
            .anyMatch(join -> join != null && join.part() == OpPosition.Part.LOOSE);
  }

  Stream<Task> unbanTasks() {
    return rows.bannedUsers(chat).filter(this::awaitsUnban).map(key -> task(Action.UNBAN, key));
  }

  /// Checks a join that a client submits to this node.
  Verdict checkJoin(LimitedAdd link, GroupOp join) {
    Address newcomer = join.target();
    if (!link.author().equals(node) || !roster.statusOf(newcomer).isPerson()) {
      return rejected(Refusal.NOT_INVITED);
    }
    if (link.ended()) {
      return rejected(Refusal.INVITATION_REVOKED);
    }
    if (roster.statusOf(newcomer) == RosterStatus.ADMIN) {
      // Exempt the network's admins from the join limits, which the group's own admins could
      // exhaust on purpose.
      return Verdict.rejectIf(awaitsUnban(newcomer), Refusal.GROUP_BUSY);
    }
    if (isBanned(keysOf(roster, newcomer))) {
      return rejected(Refusal.NEWCOMER_REMOVED);
    }
    long dayAgo = Hlc.physicalMs(join.hlc()) - Hlc.DAY_MS;
    long joins =
        Stream.ofNullable(rows.member(chat, newcomer).membership())
            .flatMap(its -> its.grants().stream())
            .filter(grant -> grant.by().equals(link.key()) && Hlc.physicalMs(grant.from()) > dayAgo)
            .count();
    if (joins >= MAX_JOINS_PER_DAY) {
      return rejected(Refusal.TOO_MANY_JOINS);
    }
    return Verdict.rejectIf(!LimitedPermissions.hasRoom(group, 1), Refusal.GROUP_FULL);
  }

  /// Returns a key, followed by the same user's earlier keys.
  static List<Address> keysOf(RosterRows roster, Address key) {
    return Stream.concat(Stream.of(key), roster.retired().earlierKeys(key).stream()).toList();
  }

  /// Returns the pending maintenance task for the group as a whole.
  @Nullable Task groupTask() {
    if (link() == null) {
      return task(Action.ADD_LINK, null);
    }
    boolean hasFormerAdmin =
        rows.leftAfter(chat, new Seniority(0, group.created())).findAny().isPresent();
    return hasFormerAdmin && !hasSignedLast() ? task(Action.CONFIRM, null) : null;
  }

  /// Whether the node has signed the group's only head, so that another op would add no ancestors.
  private boolean hasSignedLast() {
    MemberOp head = group.heads().size() == 1 ? rows.op(chat, group.heads().getFirst()) : null;
    return head != null && head.author().equals(node);
  }

  /// Returns the pending maintenance task for a member.
  ///
  /// @param keys the member's current key, followed by the earlier ones
  @Nullable Task taskFor(MemberRow member, RosterStatus rosterStatus, List<Address> keys) {
    Address key = keys.getFirst();
    boolean isSenior = member.isAdmin() && requireNonNull(member.rank()).depth() == SENIOR_DEPTH;
    if (rosterStatus == RosterStatus.STRANGER || rosterStatus == RosterStatus.WAITING) {
      // Remove only on an unauthorized add: a missing add may just be late, or lost in a restore.
      return rosterStatus == RosterStatus.STRANGER && hasUnauthorizedAdd(key)
          ? task(Action.REMOVE_STRANGER, key)
          : null;
    }
    if (!rosterStatus.isPerson() || isBanned(keys)) {
      return task(Action.REMOVE, key);
    }
    if (isSenior != (rosterStatus == RosterStatus.ADMIN)) {
      return task(isSenior ? Action.DEMOTE : Action.APPOINT_SENIOR, key);
    }
    if (isSenior || member.membership() == null) {
      return null;
    }
    List<Grant> asAdmin = member.membership().grants().stream().filter(Grant::isAdmin).toList();
    List<Address> earlier = keys.subList(1, keys.size());
    if (hasNoOwnAdminHistory(member.membership())) {
      return wasAppointed(earlier) ? task(Action.APPOINT, key) : null;
    }
    // An undo may have invalidated the appointment of the old key, or the replacement.
    boolean hasInherited =
        member.isAdmin() && asAdmin.stream().filter(Grant::isOpen).allMatch(this::isInherited);
    return hasInherited && !wasAppointed(earlier) ? task(Action.DEMOTE, key) : null;
  }

  /// Whether the roster has an add of a stranger that does not just wait for its ancestors.
  private boolean hasUnauthorizedAdd(Address stranger) {
    Hash id = requireNonNull(roster.id());
    return rows.rosterAddsOf(id, stranger)
        .limit(MAX_CHECKED_ADDS)
        .anyMatch(add -> new OpAncestors(rows, id, List.of(), List.of(add)).missing() == null);
  }

  private boolean isInherited(Grant grant) {
    return grant.by().equals(node) && grant.seniority().depth() > FOUNDER_DEPTH;
  }

  /// Whether a key was never an admin, except by an inheritance that the node itself has revoked.
  private boolean hasNoOwnAdminHistory(Membership member) {
    Set<Long> demotions =
        member.grants().stream()
            .filter(grant -> !grant.isAdmin() && grant.by().equals(node))
            .map(Grant::from)
            .collect(Collectors.toSet());
    return member.grants().stream()
        .filter(Grant::isAdmin)
        .allMatch(grant -> isInherited(grant) && demotions.contains(grant.until()));
  }

  /// Whether a user's last key in the group was an admin appointed by a person, until the node
  /// removed it.
  private boolean wasAppointed(List<Address> keys) {
    for (Address key : keys) {
      Membership its = rows.member(chat, key).membership();
      if (its == null || hasNoOwnAdminHistory(its) && !rows.hasBan(chat, key)) {
        continue;
      }
      List<Grant> last =
          its.grants().stream()
              .filter(grant -> grant.isAdmin() && grant.seniority().depth() > SENIOR_DEPTH)
              .filter(grant ->
                  its.isMember()
                      ? grant.isOpen()
                      : grant.until() == its.removedAt()
                          && grant.removed()
                          && !rows.hasBan(chat, key))
              .toList();
      if (last.isEmpty() || !last.stream().allMatch(this::isInherited)) {
        return !last.isEmpty();
      }
    }
    return false;
  }

  private Task task(Action action, @Nullable Address person) {
    return new Task(chat, group.group().kind(), group.created(), action, person);
  }
}
