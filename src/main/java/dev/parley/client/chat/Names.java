package dev.parley.client.chat;

/** Labels for users and chats. */
public final class Names {

  /** The title of the user's own dialog. */
  public static final String NOTES = "Note to self";

  /** Follows the name of a bot. */
  public static final String BOT = " (bot)";

  private Names() {}

  /** Whether a chosen name contains what looks like the mark of a bot. */
  public static boolean imitatesBot(String name) {
    return Homoglyphs.imitatesBotMark(name);
  }

  /** The beginning and the end of an address or a chat id. */
  public static String shortened(String id) {
    return id.substring(0, 8) + '…' + id.substring(id.length() - 4);
  }
}
