package dev.parley.client.store;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The progress of downloading the history of all accepted chats.
///
/// @param done the number of complete chats
/// @param reached while chats are incomplete, the time before which messages may be missing
/// @param listed when a download last listed the chats. Later messages are stored only if the
///   client has read them or received them as events.
/// @param missing the periods whose messages expired before the device could fetch them, oldest
///   first
public record FetchProgress(
    int done,
    int chats,
    @Nullable Instant reached,
    @Nullable Instant listed,
    List<Period> missing) {

  public record Period(Instant from, Instant to) {}

  public FetchProgress {
    missing = List.copyOf(missing);
  }

  /// Whether the history has all that the node had when the chats were listed.
  public boolean isComplete() {
    return listed != null && done == chats;
  }
}
