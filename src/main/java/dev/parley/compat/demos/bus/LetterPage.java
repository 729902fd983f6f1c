package dev.parley.compat.demos.bus;

import dev.parley.protocol.Bytes;
import java.util.List;

/// A page of messages between two users, newest first; by id if times are equal.
///
/// @param more whether there are older ones
public record LetterPage(List<Kept> letters, boolean more) {

  public enum Status {
    /// The message was delivered directly to a connected recipient.
    DELIVERED,
    /// The message waits in the recipient's offline queue.
    QUEUED,
    /// The message was delivered from the offline queue.
    SENT
  }

  /// A message in the history.
  ///
  /// @param record the hash of its entry in the audit log
  public record Kept(
      String id,
      long timeMs,
      String from,
      String to,
      String hash,
      Bytes content,
      Bytes record,
      Status status) {}

  public LetterPage {
    letters = List.copyOf(letters);
  }
}
