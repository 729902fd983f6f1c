package dev.parley.compat.demos.bus;

import org.jspecify.annotations.Nullable;

/// The result of storing a message in the mail store.
///
/// @param kind unless it is [Kind#KEPT] or [Kind#REPEATED], all other fields are empty
/// @param id a random UUID that clients may see
/// @param sequence the message's node-wide sequence number, also used in the audit log
/// @param timeMs when it was stored. Within a conversation it strictly increases, unless the
///   sustained rate exceeds one message per millisecond
/// @param waits whether it was added to the recipient's offline queue
public record PostResult(
    @Nullable Kind kind, String id, long sequence, long timeMs, boolean waits) {

  public enum Kind {
    /// The message was stored, and appended to the audit log.
    KEPT,
    /// The message is a duplicate: it has the realm, sender, recipient and hash of a stored one.
    REPEATED,
    /// The sender has too many undelivered messages.
    OVER_QUOTA,
    /// The recipient's offline queue is full.
    BOX_FULL
  }

  public static PostResult refused(@Nullable Kind kind) {
    return new PostResult(kind, "", 0, 0, false);
  }
}
