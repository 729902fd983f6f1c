package dev.parley.cli.chat.text;

import dev.parley.base.MalformedException;
import dev.parley.client.content.Content;
import dev.parley.client.content.Poll;
import dev.parley.client.conversation.Votes;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Polls and votes in the terminal, where options are numbered from 1. Nothing here is escaped.
public final class PollText {

  /// How many voters are named below an option.
  private static final int NAMED = 20;

  private PollText() {}

  /// Returns the label that follows a poll's question and describes its kind.
  public static String kind(Poll poll) {
    return poll.several() ? "poll, several answers" : "poll";
  }

  /// Renders a line for each option, and one for its voters. The option's text comes last, so that
  /// it cannot spoof a count or a name.
  public static List<String> lines(Poll poll, Votes votes, Function<Address, String> name) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < poll.options().size(); i++) {
      List<Address> voters = votes.byOption().get(i);
      String count = voters.size() + (voters.size() == 1 ? " vote" : " votes");
      String mark = votes.own().contains(i) ? "[x] " : "[ ] ";
      lines.add(mark + (i + 1) + ". (" + count + ") " + poll.options().get(i));
      if (!voters.isEmpty()) {
        String more = voters.size() > NAMED ? " and " + (voters.size() - NAMED) + " more" : "";
        lines.add(
            voters.stream().limit(NAMED).map(name).collect(Collectors.joining(", ", "    ", more)));
      }
    }
    return lines;
  }

  /// Describes a vote as a phrase that follows the voter's name.
  public static String describe(Content.Vote vote) {
    return vote.options().isEmpty()
        ? "took a vote back"
        : vote.options().stream()
            .map(option -> String.valueOf(option + 1))
            .collect(Collectors.joining(", ", "voted for option ", ""));
  }

  /// The indexes of the options whose numbers a user has typed; none for a single 0.
  public static List<Integer> parseVote(List<String> numbers) {
    if (numbers.equals(List.of("0"))) {
      return List.of();
    } else if (!numbers.stream().allMatch(number -> number.matches("[1-9][0-9]?"))) {
      throw new MalformedException(
          "write the numbers of the options, or only 0 to take your vote back");
    }
    return numbers.stream().map(number -> Integer.parseInt(number) - 1).toList();
  }
}
