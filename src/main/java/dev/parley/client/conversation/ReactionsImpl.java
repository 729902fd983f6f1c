package dev.parley.client.conversation;

import dev.parley.base.Emoji;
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

/// Implements [Reactions].
public record ReactionsImpl(List<Count> counts, List<Reactor> reactors) implements Reactions {

  static final Reactions NONE = new ReactionsImpl(List.of(), List.of());

  static Reactions of(Posted text, Collection<Posted> changes, ChatFacts facts) {
    Map<Address, Posted> latest = new HashMap<>();
    for (Posted change : changes) {
      if (change.content() instanceof Content.Reaction reaction
          && reaction.target().equals(text.id())
          && change.mayChange(text)
          && facts.mayRespond(change.author(), change.hlc())
          && facts.counts(change)) {
        latest.merge(
            facts.people().currentKey(change.author()),
            change,
            BinaryOperator.maxBy(Posted.precedence(facts.people())));
      }
    }
    if (latest.isEmpty()) {
      return NONE;
    }
    List<Reactor> reactors =
        latest.values().stream()
            .filter(change -> !change.content().text().isEmpty())
            .sorted(Posted.BY_SIGNED_TIME)
            .<Reactor>map(change ->
                new ReactorImpl(
                    facts.people().currentKey(change.author()), change.content().text()))
            .toList();
    return new ReactionsImpl(count(reactors, facts.self()), reactors);
  }

  private static List<Count> count(List<Reactor> reactors, Address self) {
    Map<String, Count> byEmoji = new LinkedHashMap<>();
    for (Reactor reactor : reactors) {
      byEmoji.merge(
          Emoji.withoutSelectors(reactor.emoji()),
          new CountImpl(reactor.emoji(), 1, reactor.user().equals(self)),
          (first, next) ->
              new CountImpl(first.emoji(), first.count() + 1, first.own() || next.own()));
    }
    List<Count> counts = new ArrayList<>(byEmoji.values());
    counts.sort(Comparator.comparingInt(Count::count).reversed());
    // The user's own reaction is shown even beyond the limit, so that the user can remove it.
    for (int i = MAX_EMOJI; i < counts.size(); i++) {
      if (counts.get(i).own()) {
        counts.set(MAX_EMOJI - 1, counts.get(i));
      }
    }
    return counts.stream().limit(MAX_EMOJI).toList();
  }

  public record CountImpl(String emoji, int count, boolean own) implements Reactions.Count {}

  record ReactorImpl(Address user, String emoji) implements Reactions.Reactor {}
}
