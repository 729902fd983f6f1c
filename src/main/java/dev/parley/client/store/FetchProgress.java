package dev.parley.client.store;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far a device is with fetching all accepted chats into its history.
 *
 * @param done how many of the chats are complete
 * @param reached earlier messages may not be fetched yet; null if all chats are complete
 * @param listed when the node last listed the chats; null if this device has never fetched. Of
 *     later messages, the history has those that the client has read or got as events.
 * @param missing the periods whose messages the nodes had deleted before the device could fetch
 *     them, the oldest first
 */
public record FetchProgress(
    int done,
    int chats,
    @Nullable Instant reached,
    @Nullable Instant listed,
    List<Period> missing) {

  /** The time between two instants. */
  public record Period(Instant from, Instant to) {}

  public FetchProgress {
    missing = List.copyOf(missing);
  }

  /** Whether the history has all that the node had when it listed the chats. */
  public boolean isComplete() {
    return listed != null && done == chats;
  }
}
