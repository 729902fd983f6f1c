package dev.parley.client.chat;

import dev.parley.client.content.Homoglyphs;

/// Labels for users and chats.
public final class Names {

  /// The title of the user's own dialog.
  public static final String NOTES = "Note to self";

  /// The suffix displayed after the name of a bot.
  public static final String BOT = " (bot)";

  private Names() {}

  /// Whether a chosen name contains what looks like the mark of a bot.
  public static boolean imitatesBot(String name) {
    return Homoglyphs.imitatesBotMark(name);
  }

  /// Abbreviates an address or a chat id to its first and last digits.
  public static String shortened(String id) {
    return id.substring(0, 8) + '…' + id.substring(id.length() - 4);
  }
}
