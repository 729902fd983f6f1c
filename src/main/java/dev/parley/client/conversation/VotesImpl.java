package dev.parley.client.conversation;

import dev.parley.client.content.Content;
import dev.parley.client.content.Poll;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Implements [Votes].
record VotesImpl(List<List<Address>> byOption, List<Integer> own) implements Votes {

  /// The empty tally of a message that is not a poll.
  static final Votes NONE = new VotesImpl(List.of(), List.of());

  /// Tallies a poll. An invalid vote still replaces its author's earlier one, and selects nothing.
  /// A device therefore needs only each user's latest vote, even before it has the poll.
  static Votes of(Posted text, Poll poll, Collection<Posted> changes, ChatFacts facts) {
    List<Posted> applicable =
        changes.stream()
            .filter(one -> one.content().targets().contains(text.id()) && one.mayChange(text))
            .filter(facts::counts)
            .toList();
    List<List<Address>> byOption = new ArrayList<>();
    poll.options().forEach(_ -> byOption.add(new ArrayList<>()));
    List<Integer> own = List.of();
    // Votes must match the poll's hash, since its author could reuse the id for another poll by
    // sending a repeat.
    Hash pollHash = poll.hash();
    for (Posted vote : Responses.latest(applicable, facts.people())) {
      if (!(vote.content() instanceof Content.Vote content)) {
        continue;
      }
      List<Integer> options = content.options();
      if (content.pollHash().equals(pollHash) && poll.allows(options) && isByVoter(vote, facts)) {
        Address voter = facts.people().currentKey(vote.author());
        options.forEach(option -> byOption.get(option).add(voter));
        own = voter.equals(facts.self()) ? options : own;
      }
    }
    return new VotesImpl(byOption.stream().map(List::copyOf).toList(), own);
  }

  private static boolean isByVoter(Posted vote, ChatFacts facts) {
    Address author = vote.author();
    return mayVote(facts, author)
        || mayVote(facts, facts.people().currentKey(author)) && facts.wasMember(author, vote.hlc());
  }

  /// Whether a key may vote. Only current members may, or a user who has returned with a new key
  /// would have two votes.
  private static boolean mayVote(ChatFacts facts, Address user) {
    return facts.isMember(user) && facts.mayRespond(user, Actions.NOW);
  }
}
