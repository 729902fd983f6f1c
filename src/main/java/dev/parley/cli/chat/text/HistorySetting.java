package dev.parley.cli.chat.text;

import dev.parley.base.Malformed;

/** The words for whether new members of a group see earlier messages. */
public final class HistorySetting {

  private HistorySetting() {}

  public static boolean parse(String text) {
    if (!text.equals("on") && !text.equals("off")) {
      throw new Malformed("history", "must be on or off");
    }
    return text.equals("on");
  }

  public static String state(boolean isOn) {
    return isOn ? "New members see earlier messages." : "New members do not see earlier messages.";
  }
}
