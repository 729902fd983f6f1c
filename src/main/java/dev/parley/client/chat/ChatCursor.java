package dev.parley.client.chat;

import dev.parley.client.LiveEvent;
import dev.parley.client.events.LiveEventRecords.NewMessageImpl;
import dev.parley.protocol.clock.Hlc;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The cursor of a [ChatEvent]. It adds two times to the node's cursor, so that a stream can resume
/// even if the node rejects that cursor and the device has stored nothing.
///
/// @param ofNode the [LiveEvent#cursor]
/// @param sinceMs a resync fetches the messages from this time on; 0 if the times are unknown
/// @param pendingMs a resync emits the messages from this time on even if they were already stored
record ChatCursor(@Nullable String ofNode, long sinceMs, long pendingMs) {

  /// How far a resync looks back, since a message can reach the node after newer ones. A device
  /// without a stored history emits the messages of this period again.
  private static final long OVERLAP_MS = 2 * Hlc.HOUR_MS;

  private static final Pattern WITH_TIMES = Pattern.compile("(.+)~([0-9]{1,13})~([0-9]{1,13})");

  /// Parses [#encode]'s result. Any other text is taken as a node's cursor.
  static ChatCursor parse(@Nullable String text) {
    Matcher parts = WITH_TIMES.matcher(text == null ? "" : text);
    return parts.matches()
        ? new ChatCursor(
            parts.group(1), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)))
        : new ChatCursor(text, 0, 0);
  }

  @Nullable String encode() {
    return ofNode == null || !hasTimes() ? ofNode : ofNode + "~" + sinceMs + "~" + pendingMs;
  }

  boolean hasTimes() {
    return sinceMs != 0;
  }

  /// Returns the cursor for an application that has handled no message from a time on.
  ChatCursor startingAt(long timeMs) {
    return new ChatCursor(ofNode, timeMs, timeMs);
  }

  /// Returns the cursor after an event. A message advances the times only to its own timestamp,
  /// since the stream may be replaying old events.
  ChatCursor after(LiveEvent event, long nowMs) {
    long reachedMs =
        switch (event) {
          case NewMessageImpl it -> Math.min(nowMs, Hlc.physicalMs(it.message().hlc())) + 1;
          case LiveEvent.Ready _ -> nowMs;
          default -> 0;
        };
    return new ChatCursor(
        event.cursor(), Math.max(sinceMs, reachedMs - OVERLAP_MS), Math.max(pendingMs, reachedMs));
  }
}
