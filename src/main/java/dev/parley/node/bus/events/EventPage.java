package dev.parley.node.bus.events;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A page of the events that a stream has missed, in the order of their arrival.
///
/// @param cursor the position of the stream after these events
/// @param live whether the stream has caught up: all later events arrive as [LiveEvents]
/// @param resync why events are permanently lost
/// @param session a random number that the feed chooses at a listener's first request. If it
///   changes, the feed has forgotten the listener's streams, for example after a restart, and the
///   listener must read all of them again
public record EventPage(
    List<Event> events, String cursor, boolean live, @Nullable Resync resync, long session) {

  /// Why a stream cannot be resumed, so that the client must read its lists again.
  public enum Resync {
    /// This node did not issue the cursor, or has lost the arrival that it refers to.
    UNKNOWN_CURSOR,
    /// The node keeps arrivals for a limited time.
    EXPIRED,
    /// Too many records have arrived since.
    TOO_MUCH;

    /// Returns the name used in JSON.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public EventPage {
    events = List.copyOf(events);
  }
}
