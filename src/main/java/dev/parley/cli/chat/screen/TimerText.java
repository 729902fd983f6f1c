package dev.parley.cli.chat.screen;

import dev.parley.base.Durations;
import dev.parley.base.Malformed;
import java.time.Duration;
import java.util.List;

/** Reads and describes the timer of disappearing messages. */
public final class TimerText {

  private static final long LONGEST_SECONDS = 0xffff_ffffL;

  private record Unit(String name, long seconds) {}

  private static final List<Unit> UNITS =
      List.of(
          new Unit("week", 604_800),
          new Unit("day", 86_400),
          new Unit("hour", 3_600),
          new Unit("minute", 60),
          new Unit("second", 1));

  private TimerText() {}

  /** Reads "off", or a time such as 5m or 1d. Throws {@link Malformed}. */
  public static Duration parse(String text) {
    Duration timer = text.equals("off") ? Duration.ZERO : Durations.parse(text);
    if (timer.getNano() != 0 || timer.toSeconds() > LONGEST_SECONDS) {
      throw new Malformed("the timer must be whole seconds, and at most 136 years");
    }
    return timer;
  }

  /** Says "off", or the time in the largest unit that is exact, such as "90 minutes". */
  public static String of(Duration timer) {
    long seconds = timer.toSeconds();
    if (seconds == 0) {
      return "off";
    }
    Unit unit = UNITS.stream().filter(one -> seconds % one.seconds() == 0).findFirst().get();
    long count = seconds / unit.seconds();
    return count + " " + unit.name() + (count == 1 ? "" : "s");
  }

  /** Says what a timer means for the chat. */
  public static String state(Duration timer) {
    return timer.isZero()
        ? "New messages don't disappear."
        : "New messages disappear after " + of(timer) + '.';
  }

  /** Says what somebody has done, without the subject. */
  public static String change(Duration timer) {
    return timer.isZero()
        ? "turned off disappearing messages"
        : "set messages to disappear after " + of(timer);
  }
}
