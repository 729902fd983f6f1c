package dev.parley.compat.demos.bus;

import dev.parley.protocol.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A query to the mail store; see [MailClient].
public sealed interface MailQuery {

  /// Reads a recipient's offline queue. The reply is [Letters].
  record Queue(String realm, String to, long afterSequence, int limit) implements MailQuery {}

  /// Reads the history between two users. The reply is [LetterPage].
  record History(
      String realm, String one, String other, long beforeMs, @Nullable String beforeId, int limit)
      implements MailQuery {}

  /// Reads the value stored for a name. The reply is [NameValue].
  record ValueOf(String realm, String name) implements MailQuery {}

  /// Reads the mail store's statistics. The reply is [MailStats].
  record Stats() implements MailQuery {}

  /// A page of a recipient's offline queue.
  record Letters(List<WaitingLetter> letters) {

    public Letters {
      letters = List.copyOf(letters);
    }
  }

  record NameValue(@Nullable Bytes value) {}
}
