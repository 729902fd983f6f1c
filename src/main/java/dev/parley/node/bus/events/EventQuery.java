package dev.parley.node.bus.events;

import dev.parley.node.bus.Refusal;
import dev.parley.protocol.Address;
import dev.parley.protocol.signal.Signal;
import org.jspecify.annotations.Nullable;

/// A request to the event feed of the store.
///
/// A stream repeats [Read] until a page is [EventPage#live]. From then on the feed sends
/// [LiveEvents]. It sends answers and live events from one context, so they arrive in this order.
/// If a stream's reader is slow, the stream ends with [Close]. When the reader has caught up, it
/// continues with [Read] and a new stream number, so that live events still in flight cannot be
/// mistaken for new ones.
public sealed interface EventQuery
    permits EventQuery.Read,
        EventQuery.Close,
        EventQuery.Check,
        EventQuery.Relay,
        EventQuery.OlderPosition,
        EventQuery.Confirm {

  /// Asks for the events after a cursor. The reply is [EventPage].
  ///
  /// @param listener the event bus address that takes the [LiveEvents] of this stream
  /// @param stream a number that the listener uses for no other stream
  /// @param after a cursor, null to begin with the next arrival
  /// @param maxMissed with more missed records than this, the client wants to read its lists
  /// @param maxBytes the approximate size at which the page ends
  record Read(
      String listener,
      long stream,
      Address user,
      @Nullable String after,
      int maxMissed,
      int maxBytes)
      implements EventQuery {}

  /// Ends a stream. There is no response.
  record Close(String listener, long stream) implements EventQuery {}

  /// Asks whether the feed still knows a listener. The reply is [Checked]. A listener with streams
  /// asks every [#CHECK_MS]; the feed forgets one that is silent for three times as long.
  record Check(String listener) implements EventQuery {}

  /// The response to [Check].
  ///
  /// @param session see [EventPage#session]
  /// @param sent the [LiveEvents#number] of the last message to the listener, 0 for none
  /// @param cursor the position of every live stream after that message, including idle streams
  record Checked(long session, long sent, String cursor) {}

  /// Delivers a verified typing signal to the event streams of its chat. The reply is a [Boolean]:
  /// false if the signal was throttled. Fails with [Refusal#NOT_MEMBER] or [Refusal#NOT_ADMIN] if
  /// the author may not post there.
  record Relay(Signal signal) implements EventQuery {}

  /// Asks for the newest [Position] whose HLC timestamps are all older than this.
  record OlderPosition(long ageMs) implements EventQuery {}

  /// A position in a node's arrival log.
  ///
  /// @param timestampMs no record up to there has a later HLC timestamp
  record Position(@Nullable String cursor, long timestampMs) {
    public static final Position NONE = new Position(null, 0);
  }

  /// Reports that the store has caught up with a sibling's arrival log up to a [Position#cursor].
  /// There is no reply.
  record Confirm(String peerId, String cursor) implements EventQuery {}

  long CHECK_MS = 10_000;
}
