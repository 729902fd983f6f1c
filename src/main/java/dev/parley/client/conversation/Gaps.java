package dev.parley.client.conversation;

import dev.parley.client.content.Content;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Detects missing messages, by the reference of each text to its author's previous one.
public final class Gaps {

  private Gaps() {}

  /// Returns the missing predecessor of a message. A client tries to fetch it before reporting a
  /// gap.
  ///
  /// @param has whether the device has stored a message of this chat, even an undecryptable or
  ///   erased one
  /// @param changes the changes that target a message
  public static Optional<Content.Previous> before(
      Posted message,
      MessageView view,
      Predicate<Hash> has,
      Function<Hash, ? extends Collection<Posted>> changes,
      ChatFacts facts,
      long now) {
    if (!(view.content() instanceof Content.Text text) || text.previous() == null) {
      return Optional.empty();
    }
    Content.Previous previous = text.previous();
    boolean hasDisappeared =
        !text.timer().isZero() && previous.ts() + text.timer().toMillis() <= now;
    if (previous.ts() > message.ts()
        || hasDisappeared
        || has.test(previous.id())
        || !facts.purgesOf(previous.id(), message.author(), previous.ts()).isEmpty()
        || !facts.wasMember(facts.self(), Hlc.of(previous.ts(), 0))) {
      return Optional.empty();
    }
    List<Posted> deletes =
        new Deletes(previous.id(), Hlc.of(previous.ts(), 0), message, facts)
            .inForce(changes.apply(previous.id()));
    return deletes.isEmpty() ? Optional.of(previous) : Optional.empty();
  }
}
