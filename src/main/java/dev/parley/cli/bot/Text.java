package dev.parley.cli.bot;

import dev.parley.base.Utf8;
import dev.parley.client.content.Markup;
import dev.parley.client.conversation.Markdown;
import java.util.List;

/**
 * The words of a message that the bot sends.
 *
 * @param markdown whether they are in Parley's Markdown
 */
record Text(String words, boolean markdown) {

  /** It leaves room for all that a message has beside its words. */
  static final int MAX_BYTES = 40_000;

  /** How many characters of a longer text stand in the message. */
  private static final int BEGINNING = 1_000;

  static Text plain(String words) {
    return new Text(words, false);
  }

  static Text ofMarkdown(String words) {
    return new Text(words, words.length() <= MAX_BYTES && Markdown.isUsedIn(words));
  }

  Markup markup() {
    return Markup.of(markdown, List.of());
  }

  /** As readers see it. */
  String shown() {
    return Markdown.plain(words, markup());
  }

  byte[] bytes() {
    return Utf8.encode(words, "text");
  }

  boolean fits() {
    return bytes().length <= MAX_BYTES;
  }

  /** The beginning of a text that does not fit. */
  Text beginning() {
    return plain(words.substring(0, words.offsetByCodePoints(0, BEGINNING)) + '…');
  }
}
