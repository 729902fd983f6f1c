package dev.parley.client.conversation;

import dev.parley.base.Emoji;
import dev.parley.base.Stable;
import dev.parley.client.content.Content;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * The reactions to one text.
 *
 * @param counts the most used emoji first; of two with one count, the one that was used first
 * @param reactors who reacts with what, oldest first
 */
@Stable
@NullMarked
public record Reactions(List<Count> counts, List<Reactor> reactors) {

  /** How many different emoji are shown. */
  public static final int MAX_EMOJI = 20;

  public static final Reactions NONE = new Reactions(List.of(), List.of());

  /**
   * How many people react with an emoji.
   *
   * @param own whether the reader is one of them
   */
  public record Count(String emoji, int count, boolean own) {}

  /** One user's reaction. */
  public record Reactor(Address user, String emoji) {}

  static Reactions of(Posted text, Collection<Posted> changes, ChatFacts facts) {
    Map<Address, Posted> latest = new HashMap<>();
    for (Posted change : changes) {
      if (change.content() instanceof Content.Reaction reaction
          && reaction.target().equals(text.id())
          && change.mayChange(text)
          && facts.mayRespond(change.author(), change.hlc())
          && !facts.isHidden(change.author())) {
        latest.merge(change.author(), change, BinaryOperator.maxBy(Posted.BY_SIGNED_TIME));
      }
    }
    if (latest.isEmpty()) {
      return NONE;
    }
    List<Reactor> reactors =
        latest.values().stream()
            .filter(change -> !change.content().text().isEmpty())
            .sorted(Posted.BY_SIGNED_TIME)
            .map(change -> new Reactor(change.author(), change.content().text()))
            .toList();
    return new Reactions(count(reactors, facts.self()), reactors);
  }

  private static List<Count> count(List<Reactor> reactors, Address self) {
    Map<String, Count> byEmoji = new LinkedHashMap<>();
    for (Reactor reactor : reactors) {
      byEmoji.merge(
          Emoji.withoutSelectors(reactor.emoji()),
          new Count(reactor.emoji(), 1, reactor.user().equals(self)),
          (first, next) -> new Count(first.emoji(), first.count() + 1, first.own() || next.own()));
    }
    List<Count> counts = new ArrayList<>(byEmoji.values());
    counts.sort(Comparator.comparingInt(Count::count).reversed());
    // The reader must see their own reaction, to be able to take it back.
    for (int i = MAX_EMOJI; i < counts.size(); i++) {
      if (counts.get(i).own()) {
        counts.set(MAX_EMOJI - 1, counts.get(i));
      }
    }
    return counts.stream().limit(MAX_EMOJI).toList();
  }
}
