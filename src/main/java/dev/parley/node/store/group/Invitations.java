package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.Invitation.State;
import dev.parley.node.bus.Query;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads invitations, and decides whether they are live. That depends on this node's clock.
public final class Invitations {

  /// The maximum number of rows to skip for a page, which limits the work of a read.
  private static final int MAX_SKIPPED = 10_000;

  /// An invitation's state.
  ///
  /// @param sinceMs when it entered this state; 0 if it is live
  private record Status(State state, long sinceMs) {}

  private final GroupRows rows;
  private final RosterTracker roster;
  private final LongSupplier nowMs;

  public Invitations(GroupRows rows, RosterTracker roster, LongSupplier nowMs) {
    this.rows = rows;
    this.roster = roster;
    this.nowMs = nowMs;
  }

  /// Returns the Adds that an admin's op terminates if it descends from them, possibly with
  /// duplicates.
  static Iterator<LimitedAdd> terminatedBy(GroupRows rows, Hash chat, GroupOp op) {
    if (op.type() != OpType.REMOVE && !op.isRevoking()) {
      return Collections.emptyIterator();
    }
    return Stream.concat(rows.limited(chat, op.target()), rows.madeBy(chat, op.target()))
        .filter(add -> add.isTerminatedBy(op))
        .iterator();
  }

  /// Whether all members can compute the key of a link. Such a key must not end its link.
  static boolean isKeyKnownToMembers(
      GroupRows rows, RosterRows roster, Hash chat, LimitedAdd link) {
    return chat.equals(roster.id())
        ? roster.needsApproval(link.id())
        : requireNonNull(rows.group(chat)).isListed();
  }

  State state(Hash chat, LimitedAdd add) {
    return status(chat, add).state();
  }

  private Status status(Hash chat, LimitedAdd add) {
    Address author = add.author();
    boolean isGone =
        (rows.role(chat, author) == null || roster.retired().isLockedOut(author))
            && !isNode(chat, author);
    if (!add.isOpen()) {
      return new Status(isGone ? State.INVITER_LEFT : State.REVOKED, Hlc.physicalMs(add.until()));
    }
    if (add.used() >= add.uses() && !isPoster(chat, add)) {
      return new Status(State.USED_UP, Hlc.physicalMs(Math.max(add.from(), add.lastUsed())));
    }
    if (nowMs.getAsLong() >= add.expires() && !isPoster(chat, add)) {
      return new Status(State.EXPIRED, Math.max(1, add.expires()));
    }
    if (isGone) {
      return new Status(
          State.INVITER_LEFT,
          Hlc.physicalMs(Math.max(add.from(), rows.member(chat, author).removedAt())));
    }
    if (rows.role(chat, author) != Role.ADMIN) {
      return new Status(State.REVOKED, Hlc.physicalMs(add.from()));
    }
    return add.group() == null ? new Status(State.LIVE, 0) : inGroup(add);
  }

  /// Whether a link is a poster. A poster admits nobody without approval, so its expiry and uses
  /// are ignored.
  private boolean isPoster(Hash chat, LimitedAdd add) {
    return !add.forNodes() && rows.needsApproval(chat, add.id());
  }

  /// The status of a roster's invitation in the group that its link leads to.
  private Status inGroup(LimitedAdd add) {
    Group group = rows.group(requireNonNull(add.group()));
    LimitedAdd there =
        group == null || group.kind() == ChatKind.NETWORK ? null : best(add.group(), add.key());
    // Require the same author in the group, or any of its admins could revive the link.
    return there == null || !there.author().equals(add.author())
        ? new Status(State.REVOKED, Hlc.physicalMs(add.from()))
        : status(add.group(), there);
  }

  boolean isWaitingListFull() {
    return roster.isWaitingListFull();
  }

  boolean isNode(Hash chat, Address key) {
    return rows.limited(chat, key).anyMatch(add -> add.role() == Role.NODE && add.isOpen());
  }

  /// The oldest live invitation with this key, or else the oldest.
  @Nullable LimitedAdd best(Hash chat, Address key) {
    List<LimitedAdd> adds =
        rows.limited(chat, key)
            .filter(add -> add.role() == Role.INVITATION)
            .limit(Invitation.MAX_JOINED)
            .sorted(Comparator.comparing(LimitedAdd::seniority))
            .toList();
    return adds.stream()
        .filter(add -> state(chat, add) == State.LIVE)
        .findFirst()
        .orElse(adds.isEmpty() ? null : adds.getFirst());
  }

  /// Returns the creator of the invite link that granted a user's current role.
  public @Nullable Address creatorOfLink(Hash chat, MemberRow member) {
    Grant origin = member.membership() == null ? null : member.membership().origin();
    LimitedAdd link = origin == null ? null : rows.linkOf(chat, origin);
    return link == null ? null : link.maker();
  }

  public Invitation.Page page(Query.Invitations asked) {
    Hash chat = asked.chat();
    GroupRow group = rows.requireMember(chat, asked.reader());
    MemberRow reader = rows.member(chat, asked.reader());
    Stream<LimitedAdd> adds =
        reader.isAdmin() ? rows.allLimited(chat, asked.after()) : rows.madeBy(chat, asked.reader());
    List<Invitation> page = new ArrayList<>();
    Address last = null;
    int skipped = 0;
    for (Iterator<LimitedAdd> all =
            adds.filter(add -> asked.after() == null || add.key().compareTo(asked.after()) > 0)
                .iterator();
        all.hasNext(); ) {
      LimitedAdd add = all.next();
      boolean isFull = page.size() >= asked.limit() || skipped >= MAX_SKIPPED;
      if (isFull && !add.key().equals(last)) {
        return new Invitation.Page(group.heads(), ownAdds(reader), page, last);
      }
      last = add.key();
      if (!isFull && add.role() == Role.INVITATION && !add.ended()) {
        page.add(invitation(chat, add));
      } else {
        skipped++;
      }
    }
    return new Invitation.Page(group.heads(), ownAdds(reader), page, null);
  }

  /// Returns a member's oldest Adds, which suffice to prove the role; an op can reference only a
  /// few parents.
  private static List<Hash> ownAdds(MemberRow member) {
    if (member.membership() == null) {
      return member.rank() == null ? List.of() : List.of(member.rank().op());
    }
    return member.membership().grants().stream()
        .filter(grant -> grant.isOpen() && grant.role() == member.role())
        .map(grant -> grant.seniority().op())
        .limit(Limits.PREV_OPS / 2)
        .toList();
  }

  public Invitation.Offer offer(Query.InvitationOf asked) {
    Hash network = roster.current().id();
    Hash group = asked.group() == null ? null : rows.groupStartingWith(asked.group());
    // Ignore a listed group's link, whose key anybody can derive.
    Group found = group == null ? null : requireNonNull(rows.group(group));
    boolean isGroup = found != null && found.kind() != ChatKind.NETWORK && !found.isListed();
    return new Invitation.Offer(
        network == null ? null : destination(network, asked.key()),
        isGroup ? destination(requireNonNull(group), asked.key()) : null);
  }

  private Invitation.@Nullable Destination destination(Hash chat, Address key) {
    LimitedAdd add = best(chat, key);
    if (add == null) {
      return null;
    }
    GroupRow row = requireNonNull(rows.row(chat));
    ChatKind kind = row.group().kind();
    int members = kind == ChatKind.NETWORK ? roster.current().people() : row.members();
    return new Invitation.Destination(
        chat, kind, row.group().title(), members, invitation(chat, add));
  }

  private Invitation invitation(Hash chat, LimitedAdd add) {
    Status status = status(chat, add);
    List<Address> joined =
        rows.addedBy(chat, add.id())
            .map(Map.Entry::getValue)
            .limit(Invitation.MAX_JOINED)
            .distinct()
            .toList();
    MemberOp op = rows.op(chat, add.id()); // A purge may have deleted it.
    return new Invitation(
        add.key(),
        add.id(),
        add.author(),
        add.maker(),
        Hlc.physicalMs(add.from()),
        add.expires(),
        isPoster(chat, add) ? LimitedAdd.NO_LIMIT : add.uses(),
        add.used(),
        add.forNodes(),
        op != null && op.terms().has(Term.ADMIN),
        op != null && op.terms().has(Term.APPROVAL),
        op == null ? null : op.terms().address(Term.REPLACES),
        add.group(),
        status.state(),
        status.sinceMs(),
        joined);
  }
}
