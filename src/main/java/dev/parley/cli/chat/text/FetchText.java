package dev.parley.cli.chat.text;

import dev.parley.cli.shell.TimeText;
import dev.parley.client.store.FetchProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Says how far the device is with fetching all messages. */
public final class FetchText {

  /** A search does not mention what may have been written in this time since a fetch. */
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
    return "Messages from %s to %s may be missing: they expired while this device was off."
        .formatted(TimeText.date(period.from()), TimeText.date(period.to()));
  }

  /** What a search can't find, although events bring the new messages. */
  public static List<String> gaps(FetchProgress now) {
    List<String> lines = new ArrayList<>();
    if (now.reached() != null) {
      lines.add(
          "Not searched yet: messages before %s in %s of %s chats."
              .formatted(TimeText.date(now.reached()), now.chats() - now.done(), now.chats()));
    }
    if (!now.missing().isEmpty()) {
      lines.add(missing(now.missing().get(now.missing().size() - 1)));
    }
    return lines;
  }

  /** What the search of a command has not seen. */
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
