package dev.parley.cli.shell;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Formats numbers in a few characters.
public final class ShortNumber {

  private static final String NONE = "-";

  private ShortNumber() {}

  /// Formats a count below a billion in at most four characters: 999, 1.2k, 345k, 1.2M.
  public static String number(long value) {
    if (value < 1_000) {
      return Long.toString(value);
    }
    String units = "kMGTPE";
    double scaled = value;
    int unit = -1;
    while (scaled >= 999.5 && unit < units.length() - 1) {
      scaled /= 1_000;
      unit++;
    }
    return String.format(
        Locale.ROOT, scaled < 9.95 ? "%.1f%c" : "%.0f%c", scaled, units.charAt(unit));
  }

  /// Formats a duration in a unit from milliseconds to days, or a dash if it is absent.
  public static String time(@Nullable Long millis) {
    if (millis == null) {
      return NONE;
    } else if (millis < 1_000) {
      return millis + "ms";
    } else if (millis < 120_000) {
      return millis / 1_000 + "s";
    } else if (millis < 7_200_000) {
      return millis / 60_000 + "min";
    }
    long hours = millis / 3_600_000;
    return hours < 48 ? hours + "h" : number(hours / 24) + "d";
  }

  public static String age(long millis) {
    return millis < 1_000 ? "<1s" : time(millis);
  }

  /// Formats a time measured in microseconds, or a dash for 0.
  public static String micros(long micros) {
    if (micros == 0) {
      return NONE;
    }
    return micros < 10_000
        ? String.format(Locale.ROOT, "%.1fms", micros / 1e3)
        : time(micros / 1_000);
  }

  public static String score(@Nullable Double score) {
    return score == null ? NONE : String.format(Locale.ROOT, "%.1f", score);
  }
}
