package dev.parley.node.store.group;

import static dev.parley.node.store.rows.Verdict.accepted;
import static dev.parley.node.store.rows.Verdict.rejectIf;
import static dev.parley.node.store.rows.Verdict.rejected;
import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Invitation.State;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.node.store.rows.Verdict;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides whether the node accepts an op of an invitation or a node from its own client. Expiry,
/// uses and the other limits are checked only here: ops from other nodes are always stored.
final class LimitedPermissions {

  private final GroupRows rows;
  private final Invitations invitations;
  private final RosterRows roster;
  private final Hash chat;
  private final GroupOp op;

  LimitedPermissions(
      GroupRows rows, Invitations invitations, RosterRows roster, Hash chat, GroupOp op) {
    this.rows = rows;
    this.invitations = invitations;
    this.roster = roster;
    this.chat = chat;
    this.op = op;
  }

  /// Returns the referenced Add that makes the op's author an invitation or a node.
  static @Nullable LimitedAdd referencedAdd(GroupRows rows, Hash chat, GroupOp op) {
    return op.prev().stream()
        .map(id -> rows.limited(chat, op.author(), id))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /// Whether the group's member limit allows this many more joins by invite links.
  static boolean hasRoom(GroupRow group, long newcomers) {
    return !group.group().maySend(Role.MEMBER)
        || group.people() + newcomers <= Limits.GROUP_MEMBERS;
  }

  /// Checks a join, or an op by which a link or a node gives up its role.
  Verdict check(LimitedAdd add) {
    if (add.isRemovedBy(op) && !Invitations.isKeyKnownToMembers(rows, roster, chat, add)) {
      return add.isOpen() ? accepted() : new Verdict.Redundant(add.until());
    }
    if (!add.permits(op)) {
      return rejected(Refusal.NOT_INVITED);
    }
    boolean isIn =
        op.role() == Role.NODE
            ? invitations.isNode(chat, op.target())
            : rows.role(chat, op.target()) != null && !endsWait(add);
    if (isIn) {
      return new Verdict.Redundant(op.hlc());
    }
    if (requireNonNull(rows.group(chat)).isListed()) {
      ListedRules rules = ListedRules.of(rows, roster, chat);
      return rules == null ? rejected(Refusal.NOT_INVITED) : rules.checkJoin(add, op);
    }
    return checkJoin(chat, add)
        .and(() -> chat.equals(roster.id()) ? checkRosterJoin(add) : accepted());
  }

  /// Whether a user who awaits approval now joins by a link that requires none.
  private boolean endsWait(LimitedAdd link) {
    return chat.equals(roster.id())
        && roster.statusOf(op.target()) == RosterStatus.WAITING
        && !roster.needsApproval(link.id());
  }

  private Verdict checkJoin(Hash where, LimitedAdd link) {
    State state = invitations.state(where, link);
    if (state != State.LIVE) {
      return rejected(requireNonNull(state.refusal()));
    }
    if (isRemoved(where, link)) {
      return rejected(
          isNewerPersonalInvitation(where, link)
              ? Refusal.NEW_KEY_NEEDED
              : Refusal.NEWCOMER_REMOVED);
    }
    return rejectIf(!hasRoom(requireNonNull(rows.row(where)), 1), Refusal.GROUP_FULL);
  }

  private Verdict checkRosterJoin(LimitedAdd link) {
    return new KeyReplacementRules(rows, roster)
        .checkJoin(op)
        .and(() ->
            rejectIf(
                roster.needsApproval(link.id()) && invitations.isWaitingListFull(),
                Refusal.TOO_MANY_WAITING))
        .and(() -> checkGroupOf(link));
  }

  /// A user who cannot join the link's group must not join the network by that link either.
  private Verdict checkGroupOf(LimitedAdd link) {
    Hash group = link.group();
    return group == null || rows.role(group, op.target()) != null
        ? accepted()
        : checkJoin(group, requireNonNull(invitations.best(group, link.key())));
  }

  /// Whether an earlier removal bars this join. A newer link readmits a user to a group, but never
  /// to the network.
  private boolean isRemoved(Hash where, LimitedAdd link) {
    Address newcomer = op.target();
    return op.role() == Role.NODE
        ? rows.limited(where, newcomer).anyMatch(add -> add.role() == Role.NODE && add.ended())
        : roster.retired().isLockedOut(newcomer) || isBanned(where, link);
  }

  /// Whether a link is a personal invitation that is newer than the departure. This is only advice
  /// to the client, since any new key can use the link, so timestamps suffice.
  private boolean isNewerPersonalInvitation(Hash where, LimitedAdd link) {
    return where.equals(roster.id())
        && link.uses() == 1
        && link.group() == null
        && !link.forNodes()
        && !roster.needsApproval(link.id())
        && !roster.retired().contains(op.target())
        && link.from() > rows.member(where, op.target()).removedAt();
  }

  /// Whether the invitation is known not to descend from a ban. If the two are concurrent, that may
  /// show only once a join is resolved. If the user's grants overflow the row, a ban is assumed.
  private boolean isBanned(Hash where, LimitedAdd link) {
    Membership membership = rows.member(where, op.target()).membership();
    return membership == null
        || membership.grants().stream()
            .anyMatch(grant -> grant.removed() && link.equals(rows.linkOf(where, grant)))
        || rows.bansOf(where, op.target())
            .map(ban -> rows.opPosition(where, ban))
            .anyMatch(ban -> ban != null && ban.depth() >= link.seniority().depth());
  }
}
