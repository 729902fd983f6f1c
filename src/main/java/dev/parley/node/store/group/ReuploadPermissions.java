package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.OpPosition;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.Seniority;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which ops the node takes back from a device, for one request. Whoever has kept an op can
 * send it, and its author can give it any date. So each op must have an effect by the authority
 * that its author has now, and a join needs an admin who vouches for it. The rows of the op's group
 * must be current.
 */
public final class ReuploadPermissions {

  private final GroupRows rows;
  private final RosterRows roster;
  private final Address caller;

  /** The limited ops of the request that are not stored, but that an admin's op may name. */
  private final Map<Hash, MemberOp> held = new HashMap<>();

  /** What the Adds among them would give. */
  private final Map<Hash, LimitedAdd> heldAdds = new HashMap<>();

  public ReuploadPermissions(Database database, Address caller) {
    this.rows = new GroupRows(database);
    this.roster = new RosterRows(database);
    this.caller = caller;
  }

  /** Whether the caller is an admin of the group itself, and so may vouch for its ops. */
  public boolean isCallerAdmin(Hash chat) {
    return rows.role(chat, caller) == Role.ADMIN && isInNetwork(caller);
  }

  /** Whether a key may use the node. */
  public boolean isInNetwork(Address key) {
    return roster.id() == null || roster.standing(key).isPerson();
  }

  private boolean isByAdmin(MemberOp op) {
    return rows.role(op.chat(), op.author()) == Role.ADMIN && isAuthorAdmitted(op);
  }

  /**
   * An admin or the successor may bring the ops of a key that has since left the network. Without
   * them, no later op of the group would have its past. A node is the author of ops in its listed
   * groups.
   */
  private boolean isAuthorAdmitted(MemberOp op) {
    return isInNetwork(op.author())
        || !op.chat().equals(roster.id())
            && (roster.standing(op.author()) == RosterStatus.NODE
                || isCallerAdmin(op.chat())
                || isCallerSuccessorOf(op.author()));
  }

  private boolean isCallerSuccessorOf(Address key) {
    return isInNetwork(caller)
        && roster.retired().predecessors(caller).stream()
            .takeWhile(this::hasUndisputedSuccessor)
            .anyMatch(key::equals);
  }

  private boolean hasUndisputedSuccessor(Address key) {
    return roster.retired().leavesOf(key).size() == 1 && !roster.retired().isReplaced(key);
  }

  /** Why a create is refused; null if it is not. A second one could displace the first. */
  public @Nullable Refusal ofCreate(MemberOp create) {
    if (rows.row(create.chat()) != null) {
      return Refusal.EXISTS;
    }
    if (!ListedRules.isByNodeIfItMustBe(rows, roster, create.chat(), GroupOp.of(create))) {
      return Refusal.INVALID;
    }
    return isAuthorAdmitted(create) ? null : Refusal.NOT_ADMIN;
  }

  // Limited ops.

  /**
   * Whether the link or node that an op names permits it, even if that has expired, is used up or
   * has ended.
   */
  public boolean isLimited(MemberOp op) {
    return addOf(op) != null;
  }

  /** Whether a limited op would be void, since an admin who had not seen it has ended its link. */
  public boolean isVoid(MemberOp op) {
    return requireNonNull(addOf(op)).ended();
  }

  private @Nullable LimitedAdd addOf(MemberOp op) {
    if (op.prev().size() != 1) {
      return null;
    }
    Hash named = op.prev().get(0);
    LimitedAdd add =
        isHeld(op.chat(), named)
            ? heldAdds.get(named)
            : rows.limited(op.chat(), op.author(), named);
    return add != null && add.permits(GroupOp.of(op)) ? add : null;
  }

  /** Keeps a limited op in mind for the later ops of the request. */
  public void hold(MemberOp op) {
    held.put(op.key(), op);
    // Its place and time do not matter for what it permits.
    Seniority anywhere = new Seniority(0, op.key());
    heldAdds.put(
        op.key(),
        LimitedAdd.of(GroupOp.of(op), requireNonNull(rows.group(op.chat())).kind(), anywhere, 0));
  }

  /** Call it when an op is stored. */
  public void release(MemberOp op) {
    held.remove(op.key());
  }

  private boolean isHeld(Hash chat, Hash id) {
    return held.containsKey(id) && held.get(id).chat().equals(chat);
  }

  /** The held ops in the past of an op, each after its own past. */
  public List<MemberOp> heldBefore(MemberOp op) {
    Set<MemberOp> found = new LinkedHashSet<>();
    for (Hash id : op.prev()) {
      if (isHeld(op.chat(), id)) {
        found.addAll(heldBefore(requireNonNull(held.get(id))));
        found.add(held.get(id));
      }
    }
    return new ArrayList<>(found);
  }

  /**
   * Why these limited ops of a group are refused together; null if they are not. A void one lets
   * nobody in, and is taken because the op that names it needs its past.
   */
  public @Nullable Refusal ofLimited(Hash chat, List<MemberOp> ops) {
    if (!ops.stream().allMatch(this::isLimited)) {
      return Refusal.STALE_PREV;
    }
    long newcomers =
        ops.stream()
            .filter(op -> !isVoid(op))
            .filter(op -> op.role() == Role.MEMBER && rows.role(chat, op.target()) == null)
            .count();
    return newcomers == 0 || LimitedPermissions.hasRoom(requireNonNull(rows.row(chat)), newcomers)
        ? null
        : Refusal.GROUP_FULL;
  }

  // Ops of admins, and leaves.

  /** The refusals for an op that is neither a create nor limited, as far as a few rows tell. */
  public @Nullable Refusal atFirstSight(MemberOp op) {
    Hash chat = op.chat();
    if (GroupOp.of(op).isGivingUp()) {
      // After the leave, nobody could bring its author's earlier ops. A key that is out reads
      // nothing meanwhile.
      if (rows.role(chat, op.author()) == Role.ADMIN
          && !isInNetwork(op.author())
          && !hasAncestors(op)) {
        return Refusal.STALE_PREV;
      }
      return revocableBy(op).findAny().isPresent() ? null : Refusal.NOT_MEMBER;
    }
    if (!isByAdmin(op) || !ListedRules.isByNodeIfItMustBe(rows, roster, chat, GroupOp.of(op))) {
      return Refusal.NOT_ADMIN;
    }
    return hasAncestors(op) ? null : Refusal.STALE_PREV;
  }

  private boolean hasAncestors(MemberOp op) {
    Hash chat = op.chat();
    return storedPrev(op).stream()
        .allMatch(id -> rows.op(chat, id) != null && rows.awaitedBy(chat, id) == null);
  }

  /** Whether an op would count as that of a present admin, if the held ops were stored. */
  public boolean isAuthorizedByAdmin(MemberOp op) {
    Membership author = rows.member(op.chat(), op.author()).membership();
    if (!isByAdmin(op) || author == null) {
      return false;
    }
    GroupRow group = requireNonNull(rows.row(op.chat()));
    OpAncestors past = new OpAncestors(rows, op.chat(), group.heads(), storedPrev(op));
    return past.missing() == null
        && !past.isTooLarge()
        && author.grants().stream()
            .filter(grant -> grant.isAdmin() && grant.isOpen())
            .map(grant -> grant.place().op())
            .anyMatch(add -> add.equals(group.created()) || past.contains(add));
  }

  /** Whether an op would take back an Add of its own author. */
  public boolean takesAddBack(MemberOp op) {
    Hash chat = op.chat();
    List<Hash> named = op.prev().stream().filter(id -> isInTrunk(chat, id)).toList();
    if (!GroupOp.of(op).isGivingUp() || named.isEmpty()) {
      return false;
    }
    OpAncestors past = new OpAncestors(rows, chat, requireNonNull(rows.row(chat)).heads(), named);
    return !past.isTooLarge() && revocableBy(op).anyMatch(past::contains);
  }

  /** A change of key is checked as if it were new. */
  public @Nullable Refusal ofKeyChange(MemberOp op) {
    GroupOp it = GroupOp.of(op);
    return op.chat().equals(roster.id()) && (it.successor() != null || it.replaces() != null)
        ? new SuccessorPermissions(rows, roster).check(it)
        : null;
  }

  /** The open Adds of its author that an op takes back if it is after them. */
  private Stream<Hash> revocableBy(MemberOp op) {
    GroupOp it = GroupOp.of(op);
    if (op.role().isLimited()) {
      return rows.limited(op.chat(), op.author())
          .filter(
              add ->
                  add.isOpen()
                      && add.isRemovedBy(it)
                      && !Invitations.hasPublicKey(rows, roster, op.chat(), add))
          .map(LimitedAdd::id);
    }
    return Stream.ofNullable(rows.member(op.chat(), op.author()).membership())
        .flatMap(its -> its.grants().stream())
        .filter(grant -> grant.isOpen() && it.canRevoke(grant))
        .map(grant -> grant.place().op());
  }

  /** What an op names, with the Add of each held op in place of that op. */
  private List<Hash> storedPrev(MemberOp op) {
    return Stream.concat(heldBefore(op).stream(), Stream.of(op))
        .flatMap(one -> one.prev().stream())
        .filter(id -> !isHeld(op.chat(), id))
        .distinct()
        .toList();
  }

  private boolean isInTrunk(Hash chat, Hash id) {
    OpPosition place = rows.place(chat, id);
    return place != null && place.isInTrunk();
  }
}
