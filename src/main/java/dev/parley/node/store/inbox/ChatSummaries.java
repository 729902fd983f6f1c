package dev.parley.node.store.inbox;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.parley.node.bus.Preview;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.node.store.rows.NodeIdCache;
import dev.parley.node.store.rows.RecentMessages;
import dev.parley.node.store.rows.RecentMessagesCache;
import dev.parley.node.store.rows.Visibility;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.Group;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Reads the summary of a chat for an inbox: its newest message and the number of unread ones.
final class ChatSummaries {

  /// The maximum number of messages of non-members to skip when looking for a group's latest
  /// visible message.
  private static final int MAX_INVISIBLE = 100;

  /// The maximum number of bytes of messages to read for the recent messages of a chat.
  private static final int MAX_RECENT_BYTES = 256 << 10;

  /// The maximum bytes of responses to scan when looking for a channel's latest admin post.
  private static final int MAX_RESPONSES_BYTES = 4 << 20;

  private static final int UNREAD_CAP = 1_000;

  /// The maximum number of rows scanned for an unread count, which skips own and control messages.
  private static final int MAX_COUNTED = 4_000;

  private static final int MAX_KEPT_COUNTS = 10_000;

  /// The number of unread messages.
  ///
  /// @param capped whether there may be more
  /// @param last the newest message
  record Unread(int count, boolean capped, @Nullable Preview last) {}

  /// A limit on the work of counting for all conversations of a page.
  static final class Budget {

    private static final int BYTES_PER_ROW = 512;

    private int rows;

    Budget(int rows) {
      this.rows = rows;
    }

    private boolean isExhausted() {
      return rows <= 0;
    }

    private void spend(int bytes) {
      rows -= 1 + bytes / BYTES_PER_ROW;
    }
  }

  /// A cached unread count for one user and chat, valid until the chat's recent messages change.
  private record Counted(WeakReference<RecentMessages> newest, long position, Unread unread) {

    private boolean holds(RecentMessages now, long positionNow) {
      return newest.refersTo(now) && position == positionNow;
    }
  }

  private final Cache<Bytes, Counted> counted =
      Caffeine.newBuilder().maximumSize(MAX_KEPT_COUNTS).executor(Runnable::run).build();

  private final Database database;
  private final GroupRows groups;
  private final NodeIdCache origins;
  private final RecentMessagesCache recent;

  ChatSummaries(
      Database database, GroupRows groups, NodeIdCache origins, RecentMessagesCache recent) {
    this.database = database;
    this.groups = groups;
    this.origins = origins;
    this.recent = recent;
  }

  RecentMessages recentInDialog(Hash chat) {
    return recent.of(chat, id -> readRecent(id, null));
  }

  RecentMessages recentInGroup(Hash chat) {
    return recent.of(
        chat,
        id -> {
          Group group = groups.group(id);
          return group == null ? RecentMessages.EMPTY : readRecent(id, group);
        });
  }

  /// Reads a chat's recent messages with a fresh iterator, since an older snapshot could put stale
  /// data in the cache.
  private RecentMessages readRecent(Hash chat, @Nullable Group group) {
    Preview last = null;
    long newest = 0;
    int bytes = 0;
    List<RecentMessages.Line> lines = new ArrayList<>(RecentMessages.LINES);
    byte[] keyPrefix = keyPrefix(chat, group);
    byte[] head = new byte[MessageValue.HEAD];
    try (RocksIterator messages = database.within(Column.MESSAGES);
        Visibility visibility = Visibility.withoutResponses(database, group, chat)) {
      messages.seekForPrev(MessageKeys.end(keyPrefix));
      for (int i = 0; messages.isValid(); i++, messages.prev()) {
        byte[] key = messages.key();
        if (!Keys.startsWith(key, keyPrefix)) {
          break;
        }
        // Each announcement may be followed by a response of every member.
        boolean isInResponses = last == null && group != null && group.allowsResponses();
        boolean isTooFar =
            isInResponses
                ? i >= MAX_COUNTED || bytes > MAX_RESPONSES_BYTES
                : i >= MAX_INVISIBLE || bytes > MAX_RECENT_BYTES;
        if (isTooFar || lines.size() == RecentMessages.LINES) {
          return new RecentMessages(last, last == null ? newest : last.hlc(), lines, false);
        }
        long hlc = MessageKeys.hlcOf(key);
        newest = Math.max(newest, hlc);
        bytes += messages.value(head);
        if (visibility.allows(key, head)) {
          last = last == null ? preview(key, messages.value()) : last;
          lines.add(
              new RecentMessages.Line(
                  hlc, MessageValue.author(head), MessageValue.isRegular(head)));
        }
      }
    }
    return last == null ? RecentMessages.EMPTY : new RecentMessages(last, last.hlc(), lines, true);
  }

  private Preview preview(byte[] key, byte[] value) {
    return Preview.of(MessageValue.read(key, value, origins::of));
  }

  private static byte[] keyPrefix(Hash chat, @Nullable Group group) {
    return group == null ? MessageKeys.dialog(chat) : MessageKeys.group(chat);
  }

  /// The position after which messages are unread. Those from before the user joined are not.
  ///
  /// @param since when the user joined, 0 for a dialog
  static long unreadAfter(long readPosition, long since) {
    return Math.max(readPosition, since - 1);
  }

  /// Counts the messages after `position` that `user` has not read.
  ///
  /// @param group null for a dialog
  Unread unread(
      Address user,
      Hash chat,
      @Nullable Group group,
      RecentMessages newest,
      long position,
      Budget budget) {
    if (newest.reaches(position)) {
      return new Unread(newest.unread(user, position), false, newest.last());
    }
    Bytes key = Bytes.of(Keys.readMark(user, chat));
    Counted before = counted.getIfPresent(key);
    if (before != null && before.holds(newest, position)) {
      return before.unread();
    }
    Unread unread = count(user, chat, group, newest, position, budget);
    if (!budget.isExhausted()) {
      counted.put(key, new Counted(new WeakReference<>(newest), position, unread));
    }
    return unread;
  }

  private Unread count(
      Address user,
      Hash chat,
      @Nullable Group group,
      RecentMessages newest,
      long position,
      Budget budget) {
    int unread = 0;
    Preview last = newest.last();
    boolean capped = false;
    byte[] keyPrefix = keyPrefix(chat, group);
    byte[] head = new byte[MessageValue.HEAD];
    try (RocksIterator messages = database.within(Column.MESSAGES);
        Visibility visibility = Visibility.withoutResponses(database, group, chat)) {
      // The last read message is shown if messages of non-members hide all others.
      messages.seek(MessageKeys.at(keyPrefix, newest.last() == null ? position : position + 1));
      for (int i = 0; !capped && messages.isValid(); i++, messages.next()) {
        byte[] key = messages.key();
        if (!Keys.startsWith(key, keyPrefix)) {
          break;
        }
        capped = i > MAX_COUNTED || budget.isExhausted();
        budget.spend(messages.value(head));
        if (capped || !visibility.allows(key, head)) {
          continue;
        }
        if (newest.last() == null) {
          last = preview(key, messages.value());
        }
        boolean isUnread =
            MessageKeys.hlcOf(key) > position
                && MessageValue.isRegular(head)
                && !MessageValue.author(head).equals(user);
        if (isUnread && unread == UNREAD_CAP) {
          capped = true;
        } else if (isUnread) {
          unread++;
        }
      }
    }
    return new Unread(
        capped ? Math.max(unread, newest.unread(user, position)) : unread, capped, last);
  }
}
