package dev.parley.client.network;

import dev.parley.base.MalformedException;
import java.time.Duration;

/// The limits of a new link.
///
/// @param uses the maximum number of joins
/// @param lifetime at most ten years
public record LinkOptions(int uses, Duration lifetime) {

  static final Duration LONGEST = Duration.ofDays(3_650);

  /// The default of a link for a person: 1 use and 7 days.
  public static final LinkOptions PERSON = new LinkOptions(1, Duration.ofDays(7));

  /// The default of a link to a group: 100 uses and 7 days.
  public static final LinkOptions GROUP = new LinkOptions(100, Duration.ofDays(7));

  /// The default of a link for a node: 1 use and 1 day.
  public static final LinkOptions NODE = new LinkOptions(1, Duration.ofDays(1));

  public LinkOptions {
    if (uses < 1) {
      throw new MalformedException("a link needs at least 1 use");
    }
    if (lifetime.isNegative() || lifetime.isZero() || lifetime.compareTo(LONGEST) > 0) {
      throw new MalformedException("a link must expire in the future, and within ten years");
    }
  }

  public LinkOptions withUses(int uses) {
    return new LinkOptions(uses, lifetime);
  }

  public LinkOptions withLifetime(Duration lifetime) {
    return new LinkOptions(uses, lifetime);
  }
}
