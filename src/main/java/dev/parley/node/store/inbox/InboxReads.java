package dev.parley.node.store.inbox;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Conversation;
import dev.parley.node.bus.ConversationsPage;
import dev.parley.node.bus.Query;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.inbox.ChatSummaries.Budget;
import dev.parley.node.store.inbox.ChatSummaries.Unread;
import dev.parley.node.store.inbox.InboxPage.Entry;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.NodeIdCache;
import dev.parley.node.store.rows.ReadPositions;
import dev.parley.node.store.rows.RecentMessages;
import dev.parley.node.store.rows.RecentMessagesCache;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.membership.Group;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Reads a user's conversations, the latest activity first.
///
/// Accepted conversations are sorted by their latest messages. Requests are sorted only by spans of
/// ten minutes, like their rows, so that many requests don't make a page expensive.
public final class InboxReads {

  /// The maximum number of accepted dialogs of one span that are sorted by their latest messages.
  /// If there are more, all of them are placed at the start of the span.
  static final int MAX_SORTED_DIALOGS = 2_000;

  /// The maximum number of accepted groups that are sorted by their latest messages.
  static final int MAX_SORTED_GROUPS = 4_096;

  /// The maximum number of messages to read when counting unread ones on a page.
  private static final int MAX_COUNTED_IN_REQUESTS = 10_000;

  private static final int MAX_COUNTED = 40_000;

  /// A conversation with its sort position; equal ones are sorted by their latest messages.
  private record Line(long place, Conversation conversation) {

    private static final Comparator<Line> NEWEST_FIRST =
        Comparator.comparingLong(Line::place).thenComparingLong(Line::latest).reversed();

    private long latest() {
      return conversation.last() == null ? 0 : conversation.last().hlc();
    }
  }

  private final Database database;
  private final GroupRows groups;
  private final RecentMessagesCache recent;
  private final ChatSummaries summaries;
  private final ReadPositions positions;
  private final Rejoining rejoining;

  public InboxReads(
      Database database, GroupRows groups, NodeIdCache origins, RecentMessagesCache recent) {
    this.database = database;
    this.groups = groups;
    this.recent = recent;
    this.summaries = new ChatSummaries(database, groups, origins, recent);
    this.positions = new ReadPositions(database);
    this.rejoining = new Rejoining(database, groups);
  }

  public ConversationsPage page(Query.Conversations asked) {
    InboxPage page = new InboxPage(asked.limit(), asked.after());
    try (RocksIterator rows = database.scan(Column.USER_INBOX)) {
      if (asked.only() != InboxFilter.REQUESTS) {
        collectGroups(page, rows, asked.user());
        collectDialogs(page, rows, asked.user());
      }
      if (asked.only() != InboxFilter.ACCEPTED) {
        byte[] start = start(page, asked.user(), InboxKeys.REQUESTS);
        rows.seek(start);
        collectInOrder(page, rows, InboxKeys.prefix(asked.user(), InboxKeys.REQUESTS), start);
      }
    }
    Budget accepted = new Budget(MAX_COUNTED);
    Budget requests = new Budget(MAX_COUNTED_IN_REQUESTS);
    Iterator<@Nullable ReadPosition> reads = readPositions(page.entries(), asked.user()).iterator();
    List<Line> lines = new ArrayList<>();
    for (Entry entry : page.entries()) {
      Budget budget = entry.accepted() ? accepted : requests;
      Conversation conversation = conversation(entry, asked.user(), reads, budget);
      if (conversation != null) {
        lines.add(new Line(entry.place(), conversation));
      }
    }
    lines.sort(Line.NEWEST_FIRST);
    return new ConversationsPage(lines.stream().map(Line::conversation).toList(), page.next());
  }

  private void collectGroups(InboxPage page, RocksIterator rows, Address user) {
    byte[] prefix = InboxKeys.prefix(user, InboxKeys.GROUPS);
    rows.seek(prefix);
    for (int i = 0; rows.isValid(); i++, rows.next()) {
      byte[] key = rows.key();
      if (!Keys.startsWith(key, prefix) || !isSorted(page, key, i)) {
        break;
      }
      Hash chat = InboxKeys.chatOf(key);
      byte[] since = rows.value();
      long place = Math.max(InboxKeys.sinceOf(since), summaries.recentInGroup(chat).activity());
      page.offer(new Entry(place, chat, true, since));
    }
    collectInOrder(page, rows, prefix, start(page, user, InboxKeys.GROUPS));
  }

  /// Whether a group is sorted by its latest message, the same as on the previous page.
  private static boolean isSorted(InboxPage page, byte[] key, int index) {
    long position = InboxKeys.positionOf(key);
    if (page.lastSortedGroup() == 0 && index == MAX_SORTED_GROUPS - 1) {
      page.lastSortedGroup(position);
    }
    return index < 2 * MAX_SORTED_GROUPS
        && (page.lastSortedGroup() == 0
            || Long.compareUnsigned(position, page.lastSortedGroup()) <= 0);
  }

  private void collectDialogs(InboxPage page, RocksIterator rows, Address user) {
    byte[] prefix = InboxKeys.prefix(user, InboxKeys.DIALOGS);
    rows.seek(InboxKeys.from(user, InboxKeys.DIALOGS, page.start()));
    while (isWithin(rows, prefix)) {
      int span = InboxKeys.spanOf(rows.key());
      if (!page.hasRoomAt(InboxKeys.startOf(span + 1))) {
        return;
      }
      byte[] ofSpan = InboxKeys.from(user, InboxKeys.DIALOGS, InboxKeys.startOf(span));
      if (page.isUnsorted(span) || !collectSorted(page, rows, ofSpan, span)) {
        page.unsorted(span);
        rows.seek(ofSpan);
        if (!collectInOrder(page, rows, ofSpan, start(page, user, InboxKeys.DIALOGS))) {
          return;
        }
      }
    }
  }

  /// Offers the dialogs of a span by their latest messages; false if there are too many.
  private boolean collectSorted(InboxPage page, RocksIterator rows, byte[] ofSpan, int span) {
    // If the previous page sorted this span, this page must continue to, even if there are more
    // dialogs now.
    int limit = page.beginsIn(span) ? 2 * MAX_SORTED_DIALOGS : MAX_SORTED_DIALOGS;
    Map<Hash, byte[]> peers = new HashMap<>();
    for (; isWithin(rows, ofSpan); rows.next()) {
      if (peers.size() == limit) {
        return false;
      }
      peers.put(InboxKeys.chatOf(rows.key()), rows.value());
    }
    try (RocksIterator messages = database.within(Column.MESSAGES)) {
      peers.forEach(
          (chat, peer) -> page.offer(new Entry(latest(messages, chat, span), chat, true, peer)));
    }
    return true;
  }

  private long latest(RocksIterator messages, Hash chat, int span) {
    RecentMessages known = recent.ifKnown(chat);
    if (known != null) {
      return known.activity();
    }
    return DialogRows.seekLatest(messages, chat)
        ? MessageKeys.hlcOf(messages.key())
        : InboxKeys.startOf(span);
  }

  /// Offers rows in key order, from the iterator's position or from `start` on, without reading
  /// messages. Returns whether the page may have room for later rows.
  private static boolean collectInOrder(
      InboxPage page, RocksIterator rows, byte[] prefix, byte[] start) {
    if (rows.isValid() && Arrays.compareUnsigned(rows.key(), start) < 0) {
      rows.seek(start);
    }
    for (; rows.isValid(); rows.next()) {
      byte[] key = rows.key();
      if (!Keys.startsWith(key, prefix)) {
        return true;
      }
      if (!page.offer(inOrder(key, rows.value()))) {
        return false;
      }
    }
    return true;
  }

  private static Entry inOrder(byte[] key, byte[] value) {
    long place = InboxKeys.startOf(InboxKeys.spanOf(key));
    boolean accepted = InboxKeys.listOf(key) != InboxKeys.REQUESTS;
    return new Entry(place, InboxKeys.chatOf(key), accepted, value);
  }

  /// The first row after the page's cursor, if rows are placed at the start of spans.
  private static byte[] start(InboxPage page, Address user, byte list) {
    long spanStart = InboxKeys.startOf(InboxKeys.span(page.start()));
    Hash chat = page.startingChat(spanStart);
    return chat == null
        ? InboxKeys.from(user, list, spanStart)
        : InboxKeys.row(user, list, spanStart, chat);
  }

  private static boolean isWithin(RocksIterator rows, byte[] prefix) {
    return rows.isValid() && Keys.startsWith(rows.key(), prefix);
  }

  /// The user's read position in each conversation. For a dialog, the peer's position follows it.
  private List<@Nullable ReadPosition> readPositions(List<Entry> entries, Address user) {
    List<byte[]> keys = new ArrayList<>(2 * entries.size());
    for (Entry entry : entries) {
      keys.add(Keys.readMark(user, entry.chat()));
      if (entry.peer() != null) {
        keys.add(Keys.readMark(entry.peer(), entry.chat()));
      }
    }
    return positions.at(keys);
  }

  /// Reads a conversation's details, null if it was deleted meanwhile.
  ///
  /// @param reads an iterator whose next read positions belong to this conversation
  private @Nullable Conversation conversation(
      Entry entry, Address user, Iterator<@Nullable ReadPosition> reads, Budget budget) {
    Hash chat = entry.chat();
    boolean isDialog = entry.peer() != null;
    ReadPosition read = reads.next();
    ReadPosition peerRead = isDialog ? reads.next() : null;
    Group group = isDialog ? null : groups.group(chat);
    RecentMessages messages =
        isDialog ? summaries.recentInDialog(chat) : summaries.recentInGroup(chat);
    if (isDialog ? messages.last() == null : group == null) {
      return null;
    }
    long position = read == null ? 0 : read.position();
    long since = isDialog ? 0 : InboxKeys.sinceOf(requireNonNull(entry.value()));
    long counted = ChatSummaries.unreadAfter(position, since);
    Unread unread = summaries.unread(user, chat, group, messages, counted, budget);
    boolean isRequestAgain = !isDialog && entry.accepted() && rejoining.isUnaccepted(user, chat);
    return new Conversation(
        chat,
        isDialog ? ChatKind.DM : requireNonNull(group).kind(),
        entry.peer(),
        isDialog ? "" : requireNonNull(group).title(),
        entry.accepted() && !isRequestAgain,
        unread.last(),
        unread.count(),
        unread.capped(),
        position,
        peerRead);
  }
}
