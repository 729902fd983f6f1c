package dev.parley.compat.demos.bus;

import org.jspecify.annotations.Nullable;

/**
 * The result of posting a message to the mail.
 *
 * @param kind all other fields are empty unless it is {@link Kind#KEPT} or {@link Kind#REPEATED}
 * @param id a random UUID that clients may see
 * @param sequence its number among all messages of this node, also in the audit log
 * @param timeMs when it was posted. It increases with each message between two users, unless they
 *     send more than one a millisecond for long.
 * @param waits whether it was put into the recipient's queue
 */
public record PostResult(
    @Nullable Kind kind, String id, long sequence, long timeMs, boolean waits) {

  /** Whether a message was stored, and why not. */
  public enum Kind {
    /** Stored and logged. */
    KEPT,
    /** Already stored: same realm, sender, recipient and hash. */
    REPEATED,
    /** Too many messages of this sender wait. */
    OVER_QUOTA,
    /** Too many messages wait for this recipient. */
    BOX_FULL
  }

  /** The result for a message that wasn't stored. */
  public static PostResult refused(@Nullable Kind kind) {
    return new PostResult(kind, "", 0, 0, false);
  }
}
