package dev.parley.node.monitoring;

import java.util.concurrent.TimeUnit;

/// Formats durations and counts for people.
final class HumanFormat {

  private HumanFormat() {}

  /// Formats a duration, such as `5 days`. Beyond three months, the unit is months.
  static String time(long millis) {
    long hours = TimeUnit.MILLISECONDS.toHours(millis);
    long days = hours / 24;
    if (days > 90) {
      return days / 30 + " months";
    }
    return days >= 2 ? days + " days" : count(Math.max(1, hours), "hour");
  }

  /// Formats a duration that may be shorter than an hour, such as `45 seconds`.
  static String shortTime(long millis) {
    long seconds = Math.round(millis / 1e3);
    if (seconds < 120) {
      return count(seconds, "second");
    }
    long minutes = Math.round(seconds / 60.0);
    return minutes < 120 ? minutes + " minutes" : time(TimeUnit.MINUTES.toMillis(minutes));
  }

  static String count(long number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }
}
