package dev.parley.base;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses human-readable durations.
public final class Durations {

  private static final Pattern TIME = Pattern.compile("(\\d{1,9})\\s*(ms|s|m|min|h|d|w)");

  private Durations() {}

  /// Reads a time such as 100ms, 30m or 14d. Throws [MalformedException].
  public static Duration parse(String text) {
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      throw new MalformedException("write a number and a unit, such as 30m, 12h or 14d");
    }
    Duration unit =
        switch (time.group(2)) {
          case "ms" -> Duration.ofMillis(1);
          case "s" -> Duration.ofSeconds(1);
          case "h" -> Duration.ofHours(1);
          case "d" -> Duration.ofDays(1);
          case "w" -> Duration.ofDays(7);
          default -> Duration.ofMinutes(1);
        };
    return unit.multipliedBy(Long.parseLong(time.group(1)));
  }
}
