package dev.parley.cli.chat.text;

import dev.parley.base.Durations;
import dev.parley.base.MalformedException;
import dev.parley.client.conversation.ChatTimer;
import java.time.Duration;

/// Reads and describes the timer of disappearing messages.
public final class TimerText {

  private static final long LONGEST_SECONDS = 0xffff_ffffL;

  private TimerText() {}

  /// Reads "off", or a time such as 5m or 1d. Throws [MalformedException].
  public static Duration parse(String text) {
    Duration timer = text.equals("off") ? Duration.ZERO : Durations.parse(text);
    if (timer.toNanosPart() != 0 || timer.toSeconds() > LONGEST_SECONDS) {
      throw new MalformedException("the timer must be whole seconds, and at most 136 years");
    }
    return timer;
  }

  public static String state(Duration timer) {
    return timer.isZero()
        ? "New messages don't disappear."
        : "New messages disappear after " + ChatTimer.describe(timer) + '.';
  }
}
