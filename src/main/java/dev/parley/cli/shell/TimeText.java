package dev.parley.cli.shell;

import dev.parley.client.chat.ChatMessages;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.TimeZone;

/// Formats times in the user's time zone.
public final class TimeText {

  public static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

  private TimeText() {}

  /// The date and the time of day of Unix milliseconds.
  public static String date(long ms) {
    return of(DATE, ChatMessages.time(ms));
  }

  public static String date(Instant time) {
    return of(DATE, time);
  }

  public static String of(DateTimeFormatter form, Instant time) {
    // Avoids ZoneId.systemDefault(), which would read Java's time zone database a second time.
    return form.format(localTime(time, TimeZone.getDefault()));
  }

  public static OffsetDateTime localTime(Instant time, TimeZone zone) {
    return time.atOffset(ZoneOffset.ofTotalSeconds(zone.getOffset(time.toEpochMilli()) / 1000));
  }
}
