package dev.parley.node.store.inbox;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.ConversationsPage;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Collects the first conversations after a cursor; they may be offered in any order.
final class InboxPage {

  /// A conversation before its details are read.
  ///
  /// @param place the timestamp by which it is sorted, newest first
  /// @param value the value of its inbox row
  record Entry(long place, Hash chat, boolean accepted, byte @Nullable [] value) {

    private static final Comparator<Entry> ORDER =
        Comparator.comparingLong(Entry::place).reversed().thenComparing(Entry::chat);

    /// The other user of a dialog.
    @Nullable Address peer() {
      return requireNonNull(value).length == Address.LENGTH ? Address.of(value) : null;
    }
  }

  private final TreeSet<Entry> entries = new TreeSet<>(Entry.ORDER);
  private final int limit;

  /// The end of the previous page, null for the first page.
  private final @Nullable Entry after;

  /// Spans with too many dialogs, which are therefore not sorted by their latest messages.
  private final Set<Integer> unsorted = new HashSet<>();

  private long lastSortedGroup;

  /// Creates a page.
  ///
  /// @param cursor the cursor of the previous page
  InboxPage(int limit, @Nullable Bytes cursor) {
    this.limit = limit;
    if (cursor == null) {
      after = null;
      return;
    }
    byte[] bytes = cursor.view();
    // A negative cursor value is unsigned and above all timestamps, so clamp it.
    long place = Keys.longAt(bytes, 0);
    after = new Entry(place < 0 ? Long.MAX_VALUE : place, Keys.hash(bytes, Keys.HLC), false, null);
    lastSortedGroup = Keys.longAt(bytes, Keys.HLC + Hash.LENGTH);
    if (bytes[bytes.length - 1] != 0) {
      unsorted.add(InboxKeys.span(after.place()));
    }
  }

  /// The timestamp at which the page begins.
  long start() {
    return after == null ? Long.MAX_VALUE : after.place();
  }

  /// The cursor's chat if the cursor is at `place`.
  @Nullable Hash startingChat(long place) {
    return after != null && after.place() == place ? after.chat() : null;
  }

  /// Whether the previous page ended within `span`.
  boolean beginsIn(int span) {
    return after != null && InboxKeys.span(after.place()) == span;
  }

  boolean isUnsorted(int span) {
    return unsorted.contains(span);
  }

  /// Marks a span as having too many dialogs, so that the next page sorts it in the same way.
  void unsorted(int span) {
    unsorted.add(span);
  }

  /// The position of the last group that is sorted by its latest message, 0 if all are.
  long lastSortedGroup() {
    return lastSortedGroup;
  }

  void lastSortedGroup(long position) {
    lastSortedGroup = position;
  }

  /// Whether a conversation at `place` could be on the page.
  boolean hasRoomAt(long place) {
    return !isFull() || place >= entries.last().place();
  }

  /// Adds an entry if it belongs to the page; false if no later one can.
  boolean offer(Entry entry) {
    if (after != null && Entry.ORDER.compare(entry, after) <= 0) {
      return true;
    }
    if (isFull() && Entry.ORDER.compare(entry, entries.last()) > 0) {
      return false;
    }
    entries.add(entry);
    if (entries.size() > limit + 1) {
      entries.pollLast();
    }
    return true;
  }

  /// Whether there is one entry more than the limit, which shows that there is a next page.
  private boolean isFull() {
    return entries.size() > limit;
  }

  List<Entry> entries() {
    return entries.stream().limit(limit).toList();
  }

  /// The cursor for the next page, null at the end.
  @Nullable Bytes next() {
    if (!isFull()) {
      return null;
    }
    Entry last = entries.lower(entries.last());
    return Bytes.of(
        ByteBuffer.allocate(ConversationsPage.CURSOR_LENGTH)
            .putLong(last.place())
            .put(last.chat().view())
            .putLong(lastSortedGroup)
            .put((byte) (isUnsorted(InboxKeys.span(last.place())) ? 1 : 0))
            .array());
  }
}
