package dev.parley.bus;

import dev.parley.protocol.Address;

/**
 * A request to the event feed of the store.
 *
 * <p>A stream begins with {@link Read}, again and again until a page is {@link EventPage#live}.
 * From then on the feed sends {@link LiveEvents}; it sends answers and live events from one
 * context, so that they arrive in this order. A stream whose reader is slow ends with {@link
 * Close}, and goes on with {@link Read} and another number when the reader has caught up. So live
 * events that were on their way cannot be mistaken for new ones.
 */
public sealed interface EventQuery permits EventQuery.Read, EventQuery.Close, EventQuery.Check {

  /**
   * Asks for the events after a cursor, answered by {@link EventPage}.
   *
   * @param listener the event bus address that takes the {@link LiveEvents} of this stream
   * @param stream a number that the listener uses for no other stream
   * @param after a cursor, null to begin with the next arrival
   * @param maxBytes the approximate size at which the page ends
   */
  record Read(String listener, long stream, Address user, String after, int maxBytes)
      implements EventQuery {}

  /** Ends a stream. There is no answer. */
  record Close(String listener, long stream) implements EventQuery {}

  /**
   * Asks whether the feed still knows a listener, answered by {@link Checked}. A listener with
   * streams asks every {@link #CHECK_MS}; the feed forgets one that is silent for three times as
   * long.
   */
  record Check(String listener) implements EventQuery {}

  /**
   * The answer to {@link Check}.
   *
   * @param session see {@link EventPage#session}
   * @param sent the {@link LiveEvents#number} of the last message to the listener, 0 for none
   * @param cursor where a live stream is after that message, also one that got nothing for long
   */
  record Checked(long session, long sent, String cursor) {}

  long CHECK_MS = 10_000;
}
