package dev.parley.compat.demos.bus;

import dev.parley.protocol.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A query to the mail; see {@link MailClient}. */
public sealed interface MailQuery {

  /** Answered by {@link Letters}. */
  record Queue(String realm, String to, long afterSequence, int limit) implements MailQuery {}

  /** Answered by {@link LetterPage}. */
  record History(
      String realm, String one, String other, long beforeMs, @Nullable String beforeId, int limit)
      implements MailQuery {}

  /** Answered by {@link NameValue}. */
  record ValueOf(String realm, String name) implements MailQuery {}

  /** Answered by {@link MailStats}. */
  record Stats() implements MailQuery {}

  /** Messages of a queue. */
  record Letters(List<WaitingLetter> letters) {

    public Letters {
      letters = List.copyOf(letters);
    }
  }

  record NameValue(@Nullable Bytes value) {}
}
