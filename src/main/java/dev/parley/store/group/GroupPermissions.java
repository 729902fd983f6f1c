package dev.parley.store.group;

import dev.parley.bus.Refusal;
import dev.parley.protocol.Grant;
import dev.parley.protocol.GroupOp;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Membership;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Seniority;
import dev.parley.store.rows.GroupRow;
import dev.parley.store.rows.GroupRows;
import dev.parley.store.rows.MemberRow;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides whether the node accepts an op from its own client. It accepts only ops that have the
 * effect which the client expects. Ops from other nodes are always stored.
 */
final class GroupPermissions {

  private final GroupRows rows;
  private final Hash chat;
  private final GroupOp op;
  private final boolean undo;

  /**
   * @param undo whether the client deliberately undoes ops of other users
   */
  GroupPermissions(GroupRows rows, Hash chat, GroupOp op, boolean undo) {
    this.rows = rows;
    this.chat = chat;
    this.op = op;
    this.undo = undo;
  }

  /**
   * Why the op is refused, null if it is not.
   *
   * @param isKnown whether the node has an op and all its ancestors
   */
  Refusal refusal(Predicate<Hash> isKnown) {
    GroupRow group = rows.row(chat);
    if (op.isCreate()) {
      return group == null ? null : Refusal.EXISTS;
    }
    MemberRow author = rows.member(chat, op.author());
    if (group == null || !author.isMember()) {
      return Refusal.NOT_MEMBER;
    }
    boolean leaves = op.type() == OpType.REMOVE && op.isSteppingDown();
    if (!leaves && !author.isAdmin()) {
      return Refusal.NOT_ADMIN;
    }
    if (!op.prev().stream().allMatch(isKnown)) {
      return Refusal.STALE_PREV;
    }
    Set<Hash> unseen = unseen(group);
    if (unseen == null) {
      return Refusal.STALE_PREV;
    }
    if (op.type() == OpType.SET_TITLE && unseen.contains(group.titled().op())) {
      // The present title could win against it.
      return Refusal.STALE_PREV;
    }
    return refusal(author, rows.member(chat, op.target()), unseen);
  }

  /** While the group is replayed, an op that the client names may have no place yet. */
  private Set<Hash> unseen(GroupRow group) {
    boolean walks = op.prev().stream().allMatch(id -> rows.place(chat, id) != null);
    return walks ? UnseenOps.of(rows, chat, group.heads(), op.prev()) : Set.of();
  }

  private Refusal refusal(MemberRow author, MemberRow target, Set<Hash> unseen) {
    if (op.type() == OpType.REMOVE && !target.isMember()) {
      return Refusal.NOT_FOUND;
    }
    boolean changesAdmin = op.makesAdmin() || op.isRevoking() && target.isAdmin();
    if (changesAdmin && !undo && !unseen.isEmpty()) {
      return Refusal.STALE_PREV;
    }
    Seniority power = null;
    if (!op.isSteppingDown()) {
      power = author.membership() == null ? author.rank() : seenPower(author.membership(), unseen);
      if (power == null) {
        return Refusal.STALE_PREV;
      }
    }
    for (Grant grant : open(target.membership())) {
      if (op.isRevoking() && op.canRevoke(grant)) {
        if (unseen.contains(grant.place().op())) {
          return Refusal.STALE_PREV;
        }
        if (grant.isAdmin() && power != null && !power.isOlderThan(grant.place())) {
          return Refusal.NOT_ADMIN;
        }
      }
    }
    return null;
  }

  private static Seniority seenPower(Membership author, Set<Hash> unseen) {
    return open(author).stream()
        .filter(Grant::isAdmin)
        .map(Grant::place)
        .filter(place -> !unseen.contains(place.op()))
        .findFirst()
        .orElse(null);
  }

  private static List<Grant> open(Membership membership) {
    return membership == null
        ? List.of()
        : membership.grants().stream().filter(Grant::isOpen).toList();
  }
}
