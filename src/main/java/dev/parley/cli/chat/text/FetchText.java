package dev.parley.cli.chat.text;

import dev.parley.cli.shell.TimeText;
import dev.parley.client.store.FetchProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Describes the progress of the history download.
public final class FetchText {

  /// A search does not warn about unfetched new messages if the last fetch is more recent than
  /// this.
  private static final Duration RECENT = Duration.ofMinutes(1);

  private FetchText() {}

  public static String progress(FetchProgress now) {
    return "Fetching: "
        + now.done()
        + " of "
        + now.chats()
        + " chats"
        + (now.reached() == null ? "." : ", back to " + TimeText.date(now.reached()) + ".");
  }

  public static String missing(FetchProgress.Period period) {
    return String.format(
        Locale.ROOT,
        "Messages from %s to %s may be missing: they expired while this device was off.",
        TimeText.date(period.from()),
        TimeText.date(period.to()));
  }

  /// Describes the gaps in the stored history, which a search cannot cover.
  public static List<String> gaps(FetchProgress now) {
    List<String> lines = new ArrayList<>();
    if (now.reached() != null) {
      lines.add(
          String.format(
              Locale.ROOT,
              "Not searched yet: messages before %s in %s of %s chats.",
              TimeText.date(now.reached()),
              now.chats() - now.done(),
              now.chats()));
    }
    if (!now.missing().isEmpty()) {
      lines.add(missing(now.missing().getLast()));
    }
    return lines;
  }

  /// Describes the history that a search command has not covered.
  public static List<String> notSearched(FetchProgress now, Instant time) {
    List<String> lines = gaps(now);
    String advice = "`parley chat fetch` gets the rest.";
    if (now.listed() == null) {
      lines.add("Only what this device has kept was searched. " + advice);
    } else if (!now.isComplete()) {
      lines.add(advice);
    } else if (now.listed().plus(RECENT).isBefore(time)) {
      lines.add(
          "After "
              + TimeText.date(now.listed())
              + ", only what this device has read was searched. "
              + advice);
    }
    return lines;
  }
}
