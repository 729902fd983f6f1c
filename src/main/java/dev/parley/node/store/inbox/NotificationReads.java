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

/**
 * Decides whether an event deserves a notification: it must be an invitation or still unread, in a
 * chat that the user has accepted or that one of the {@link CoMembers} has begun. The groups for
 * everyone count as accepted. A join request must still be open. The messages of strangers are
 * never read.
 */
public final class NotificationReads {

  /** The maximum number of messages to read for one decision. */
  private static final int MAX_COUNTED = 40_000;

  /**
   * @param starter the peer of a dialog, or who added the user to a group
   * @param since when the user joined, 0 for a dialog
   */
  private record Chat(
      Notification notification, boolean accepted, @Nullable Address starter, long since) {}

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

  public Notification.Notices noticesOf(Address user, List<Notification> notifications) {
    if (roster.statusOf(user) == RosterStatus.WAITING) {
      return new Notification.Notices(List.of());
    }
    List<Chat> chats = chats(user, notifications);
    Set<Address> knownStarters =
        coMembers.among(
            chats.stream().filter(chat -> !chat.accepted()).map(Chat::starter).toList(), user);
    Budget budget = new Budget(MAX_COUNTED);
    return new Notification.Notices(
        chats.stream()
            .filter(chat -> chat.accepted() || knownStarters.contains(chat.starter()))
            .filter(chat -> isDue(user, chat, budget))
            .map(chat ->
                new Notification.Notice(
                    chat.notification(), chat.accepted() ? null : chat.starter()))
            .toList());
  }

  private boolean isDue(Address user, Chat chat, Budget budget) {
    Notification one = chat.notification();
    return switch (one.cause()) {
      case TEXT, MENTION -> isUnread(user, chat, budget);
      case INVITATION -> beginsMembership(chat) && !roster.groupsForEveryone().contains(one.chat());
      case REQUEST ->
          one.chat().equals(roster.id())
              && roster.statusOf(user) == RosterStatus.ADMIN
              && roster.statusOf(one.author()) == RosterStatus.WAITING;
      case APPROVAL -> one.chat().equals(roster.id()) && roster.wasApprovedAt(user, one.hlc());
    };
  }

  /** Whether an add started the user's membership, rather than changed the role. */
  private static boolean beginsMembership(Chat chat) {
    return chat.notification().hlc() <= chat.since();
  }

  /** The chats of the notifications, without groups that the user is no longer in. */
  private List<Chat> chats(Address user, List<Notification> notifications) {
    List<Chat> chats = new ArrayList<>();
    for (Notification one : notifications) {
      boolean accepted = inbox.isAccepted(user, one.chat());
      if (one.inDialog()) {
        chats.add(new Chat(one, accepted, one.author(), 0));
        continue;
      }
      MemberRow member = groups.member(one.chat(), user);
      if (member.isMember()) {
        boolean stillAccepted =
            one.chat().equals(roster.id())
                || ((accepted || roster.groupsForEveryone().contains(one.chat()))
                    && !rejoining.isUnaccepted(user, one.chat()));
        chats.add(new Chat(one, stillAccepted, member.inviter(), member.since()));
      }
    }
    return chats;
  }

  private boolean isUnread(Address user, Chat chat, Budget budget) {
    Hash id = chat.notification().chat();
    boolean isDialog = chat.notification().inDialog();
    Group group = isDialog ? null : groups.group(id);
    RecentMessages recent = isDialog ? summaries.recentInDialog(id) : summaries.recentInGroup(id);
    ReadPosition read = positions.of(user, id);
    long after = ChatSummaries.unreadAfter(read == null ? 0 : read.position(), chat.since());
    return chat.notification().hlc() > after
        && (summaries.unread(user, id, group, recent, after, budget).count() > 0
            || isErased(chat.notification()));
  }

  /**
   * Whether a notification's message was deleted. The browser must be told, since it may be
   * displaying the text.
   */
  private boolean isErased(Notification notification) {
    return DirectiveRows.isErased(
        database, requireNonNull(notification.id()), notification.author(), notification.chat());
  }
}
