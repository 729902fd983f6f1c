package dev.parley.client.conversation;

import dev.parley.client.content.Content;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The disappearing-message timer that a client sets on the texts it sends to a chat. Zero means
/// off.
public final class ChatTimer {

  /// How far in the future a timer message may be signed. A later one is deferred, since no other
  /// message could supersede it.
  private static final long MAX_AHEAD_MS = 10 * 60_000;

  private record Unit(String name, long seconds) {}

  private static final List<Unit> UNITS =
      List.of(
          new Unit("week", 604_800),
          new Unit("day", 86_400),
          new Unit("hour", 3_600),
          new Unit("minute", 60),
          new Unit("second", 1));

  private ChatTimer() {}

  /// Returns the message that sets a dialog's current timer. Devices keep it beyond the nodes'
  /// retention.
  public static Optional<Posted> latest(Collection<Posted> messages, long now) {
    return messages.stream()
        .filter(one ->
            one.content() instanceof Content.Timer
                && one.isEncrypted()
                && one.ts() <= now + MAX_AHEAD_MS)
        .max(Posted.BY_SIGNED_TIME);
  }

  /// Formats a timer as "off", or in the largest exact unit, such as "90 minutes".
  public static String describe(Duration timer) {
    long seconds = timer.toSeconds();
    if (seconds == 0) {
      return "off";
    }
    Unit unit = UNITS.stream().filter(one -> seconds % one.seconds() == 0).findFirst().get();
    long count = seconds / unit.seconds();
    return count + " " + unit.name() + (count == 1 ? "" : "s");
  }

  /// Describes a timer change as a phrase that follows the user's name.
  public static String describeChange(Duration timer) {
    return timer.isZero()
        ? "turned off disappearing messages"
        : "set messages to disappear after " + describe(timer);
  }
}
