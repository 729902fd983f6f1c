package dev.parley.node.store.inbox;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Notification;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.inbox.ChatSummaries.Budget;
import dev.parley.node.store.rows.DirectiveRows;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.NodeIdCache;
import dev.parley.node.store.rows.ReadPositions;
import dev.parley.node.store.rows.RecentMessages;
import dev.parley.node.store.rows.RecentMessagesCache;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.membership.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides whether an event deserves a notification: it must be an invitation or still unread, in a
/// chat that the user has accepted or that one of the [CoMembers] has begun. The groups for
/// everyone count as accepted. A join request must still be open. The messages of strangers are
/// never read.
public final class NotificationReads {

  /// The maximum number of messages to read for one decision.
  private static final int MAX_COUNTED = 40_000;

  /// A notification that may be shown, with the user's relation to its chat.
  ///
  /// @param isAccepted whether the user has accepted the chat
  /// @param initiator the peer of a dialog, or who added the user to a group
  /// @param joinedHlc when the user joined, 0 for a dialog
  private record Candidate(
      Notification notification, boolean isAccepted, @Nullable Address initiator, long joinedHlc) {

    Notification.Notice toNotice() {
      return new Notification.Notice(notification, isAccepted ? null : initiator);
    }
  }

  private final Database database;
  private final GroupRows groups;
  private final RosterRows roster;
  private final InboxChats inbox;
  private final Rejoining rejoining;
  private final CoMembers coMembers;
  private final ChatSummaries summaries;
  private final ReadPositions positions;

  public NotificationReads(
      Database database, GroupRows groups, NodeIdCache origins, RecentMessagesCache recent) {
    this.database = database;
    this.groups = groups;
    this.roster = new RosterRows(database);
    this.inbox = new InboxChats(database);
    this.rejoining = new Rejoining(database, groups);
    this.coMembers = new CoMembers(database, groups);
    this.summaries = new ChatSummaries(database, groups, origins, recent);
    this.positions = new ReadPositions(database);
  }

  /// Returns the notices for those of the notifications that the user should get.
  public Notification.Notices noticesOf(Address user, List<Notification> notifications) {
    if (roster.statusOf(user) == RosterStatus.WAITING) {
      return new Notification.Notices(List.of());
    }
    List<Candidate> candidates = candidates(user, notifications);
    List<Address> initiators =
        candidates.stream()
            .filter(candidate -> !candidate.isAccepted())
            .map(Candidate::initiator)
            .toList();
    Set<Address> knownInitiators = coMembers.among(initiators, user);

    Budget budget = new Budget(MAX_COUNTED);
    List<Notification.Notice> notices = new ArrayList<>();
    for (Candidate candidate : candidates) {
      boolean isFromStranger =
          !candidate.isAccepted() && !knownInitiators.contains(candidate.initiator());
      if (!isFromStranger && isRelevant(user, candidate, budget)) {
        notices.add(candidate.toNotice());
      }
    }
    return new Notification.Notices(List.copyOf(notices));
  }

  /// Looks up the chat of each notification, and omits the groups that the user is no longer in.
  private List<Candidate> candidates(Address user, List<Notification> notifications) {
    List<Candidate> candidates = new ArrayList<>();
    for (Notification notification : notifications) {
      Hash chat = notification.chat();
      if (notification.inDialog()) {
        boolean isAccepted = inbox.isAccepted(user, chat);
        candidates.add(new Candidate(notification, isAccepted, notification.author(), 0));
        continue;
      }
      MemberRow member = groups.member(chat, user);
      if (member.isMember()) {
        boolean isAccepted = isGroupAccepted(user, chat);
        candidates.add(new Candidate(notification, isAccepted, member.inviter(), member.since()));
      }
    }
    return candidates;
  }

  /// The roster is always accepted. A user who is added to a group again must accept it again.
  private boolean isGroupAccepted(Address user, Hash group) {
    if (isRoster(group)) {
      return true;
    }
    boolean wasAccepted = inbox.isAccepted(user, group) || isForEveryone(group);
    return wasAccepted && !rejoining.isUnaccepted(user, group);
  }

  private boolean isRoster(Hash chat) {
    return chat.equals(roster.id());
  }

  private boolean isForEveryone(Hash group) {
    return roster.groupsForEveryone().contains(group);
  }

  /// Whether the event still concerns the user. Counting unread messages uses up the budget.
  private boolean isRelevant(Address user, Candidate candidate, Budget budget) {
    Notification notification = candidate.notification();
    Hash chat = notification.chat();
    return switch (notification.cause()) {
      case TEXT, MENTION -> isUnread(user, candidate, budget);
      case INVITATION -> beginsMembership(candidate) && !isForEveryone(chat);
      case REQUEST -> isRoster(chat) && mayApprove(user, notification.author());
      case APPROVAL -> isRoster(chat) && roster.wasApprovedAt(user, notification.hlc());
    };
  }

  /// Whether an add started the user's membership, rather than changed the role.
  private static boolean beginsMembership(Candidate candidate) {
    return candidate.notification().hlc() <= candidate.joinedHlc();
  }

  private boolean mayApprove(Address user, Address applicant) {
    return roster.statusOf(user) == RosterStatus.ADMIN
        && roster.statusOf(applicant) == RosterStatus.WAITING;
  }

  private boolean isUnread(Address user, Candidate candidate, Budget budget) {
    Notification notification = candidate.notification();
    Hash chat = notification.chat();
    boolean isDialog = notification.inDialog();
    Group group = isDialog ? null : groups.group(chat);
    RecentMessages recent =
        isDialog ? summaries.recentInDialog(chat) : summaries.recentInGroup(chat);
    ReadPosition read = positions.of(user, chat);
    long readHlc = read == null ? 0 : read.position();
    long unreadAfter = ChatSummaries.unreadAfter(readHlc, candidate.joinedHlc());
    if (notification.hlc() <= unreadAfter) {
      return false;
    }
    boolean hasUnreadMessages =
        summaries.unread(user, chat, group, recent, unreadAfter, budget).count() > 0;
    return hasUnreadMessages || isErased(notification);
  }

  /// Whether a notification's message was deleted. The browser must be told, since it may be
  /// displaying the text.
  private boolean isErased(Notification notification) {
    return DirectiveRows.isErased(
        database, requireNonNull(notification.id()), notification.author(), notification.chat());
  }
}
