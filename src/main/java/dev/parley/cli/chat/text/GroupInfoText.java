package dev.parley.cli.chat.text;

import dev.parley.cli.shell.Printable;
import java.util.List;

/// Formats a group's description, history setting and pinned messages.
public final class GroupInfoText {

  /// The label of a pinned message. It precedes the time, where message text cannot spoof it.
  public static final String PINNED = "[pinned] ";

  private GroupInfoText() {}

  /// The escaped lines of a description; none if it is empty.
  public static List<String> description(String text) {
    return text.lines()
        .filter(line -> !line.isBlank())
        .map(line -> "-- About: " + Printable.of(line))
        .toList();
  }

  public static String history(boolean isOn) {
    return isOn
        ? "New members see earlier messages, except disappearing ones and those sent while history"
            + " was off."
        : "New members see only what is written after they join.";
  }
}
