package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;

/**
 * A line of an interactive chat, split after its first word.
 *
 * @param rest empty if there is only one word
 */
public record TypedLine(String command, String rest) {

  public static TypedLine of(String line) {
    String[] words = line.strip().split("\\s+", 2);
    return new TypedLine(words[0], words.length > 1 ? words[1] : "");
  }

  /** The line as a message. A mistyped command is refused, so that it is not sent to others. */
  public static String message(String line) {
    if (line.startsWith("/")) {
      throw new Malformed("there is no " + of(line).command() + "; /help lists the commands");
    }
    return line;
  }
}
