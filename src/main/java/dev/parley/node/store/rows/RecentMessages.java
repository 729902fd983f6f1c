package dev.parley.node.store.rows;

import dev.parley.node.bus.Preview;
import dev.parley.protocol.Address;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The newest visible messages of a chat: a preview of the last one, and what is needed to count
/// the newest few.
///
/// @param last the newest
/// @param activity the timestamp of the newest message. If messages of non-members hide it, theirs
///   is used, so that they can't make a group look inactive.
/// @param lines the newest few, newest first
/// @param whole whether `lines` are all messages of the chat
public record RecentMessages(
    @Nullable Preview last, long activity, List<Line> lines, boolean whole) {

  /// The number of recent messages cached per chat. Most conversations have few unread ones.
  public static final int LINES = 8;

  public static final RecentMessages EMPTY = new RecentMessages(null, 0, List.of(), true);

  /// The part of a message that is needed to count it as unread.
  public record Line(long hlc, Address author, boolean regular) {

    private boolean countsFor(Address reader) {
      return regular && !author.equals(reader);
    }
  }

  /// The number of unread lines after `position` for `reader`.
  public int unread(Address reader, long position) {
    int unread = 0;
    for (Line line : lines) {
      if (line.hlc() > position && line.countsFor(reader)) {
        unread++;
      }
    }
    return unread;
  }

  /// Whether the lines contain all messages after `position`.
  public boolean reaches(long position) {
    return whole || !lines.isEmpty() && lines.getLast().hlc() <= position;
  }
}
