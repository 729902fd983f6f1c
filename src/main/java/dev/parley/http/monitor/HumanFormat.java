package dev.parley.http.monitor;

import java.util.concurrent.TimeUnit;

/** Formats sizes, durations and counts for people. */
final class HumanFormat {

  private static final String[] UNITS = {"kB", "MB", "GB", "TB", "PB", "EB"};

  private HumanFormat() {}

  /** Such as {@code 38 GB} or {@code 1.2 MB}. */
  static String bytes(long bytes) {
    if (bytes < 1_000) {
      return bytes + " bytes";
    }
    double value = bytes;
    int unit = -1;
    while (value >= 999.5) {
      value /= 1_000;
      unit++;
    }
    return (value < 9.95 ? "%.1f %s" : "%.0f %s").formatted(value, UNITS[unit]);
  }

  /** Such as {@code 5 days}; times of more than three months are months. */
  static String time(long millis) {
    long hours = TimeUnit.MILLISECONDS.toHours(millis);
    long days = hours / 24;
    if (days > 90) {
      return days / 30 + " months";
    }
    return days >= 2 ? days + " days" : count(Math.max(1, hours), "hour");
  }

  static String count(long number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }
}
