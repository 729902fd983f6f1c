package dev.parley.bus;

import java.util.List;
import java.util.Locale;

/**
 * Events of a stream that it has missed, in the order of their arrival.
 *
 * @param cursor where the stream is after these events
 * @param live whether nothing is missing any more: all later events come as {@link LiveEvents}
 * @param resync why events are missing for good, null if none are
 * @param session a random number that the feed draws when it first hears of a listener. Another one
 *     than before means that it has forgotten the listener's streams, for example by a restart:
 *     then the listener must read all of them again
 */
public record EventPage(
    List<Event> events, String cursor, boolean live, Resync resync, long session) {

  /** Why a stream cannot be resumed, so that the client must read its lists again. */
  public enum Resync {
    /** This node did not issue the cursor, or has lost what it stood for. */
    UNKNOWN_CURSOR,
    /** The node keeps arrivals for a limited time. */
    EXPIRED,
    /** Too many records have arrived since. */
    TOO_MUCH;

    /** The reason in JSON. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public EventPage {
    events = List.copyOf(events);
  }
}
