package dev.parley.client.conversation;

import dev.parley.client.content.Content;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.membership.People;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/// The responses to one text: a last-write-wins register for each person, kind and sub-key.
public final class Responses {

  /// The maximum number of responses per author and target. Weekly responses reach it after more
  /// than nine years.
  public static final int MAX_PER_AUTHOR = 512;

  private record Register(Address person, int kind, Bytes subKey) {}

  private Responses() {}

  /// Returns a content as a general response, also if it is a vote.
  public static Optional<Content.Response> in(Content content) {
    return switch (content) {
      case Content.Vote vote -> Optional.of(vote.toResponse());
      case Content.Response response -> Optional.of(response);
      default -> Optional.empty();
    };
  }

  /// Returns the responses among one target's changes that no later one replaces, oldest first.
  public static List<Posted> latest(Collection<Posted> changes, People people) {
    Map<Register, Posted> latest = new HashMap<>();
    for (Posted change : changes) {
      in(change.content())
          .map(response ->
              new Register(people.currentKey(change.author()), response.kind(), response.subKey()))
          .ifPresent(
              key -> latest.merge(key, change, BinaryOperator.maxBy(Posted.precedence(people))));
    }
    return latest.values().stream().sorted(Posted.BY_SIGNED_TIME).toList();
  }
}
