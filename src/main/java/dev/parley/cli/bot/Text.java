package dev.parley.cli.bot;

import dev.parley.base.Utf8;
import dev.parley.client.content.Markup;
import dev.parley.client.conversation.Markdown;
import java.util.List;

/**
 * The text of a message that the bot sends.
 *
 * @param markdown whether the text is in Parley's Markdown
 */
record Text(String words, boolean markdown) {

  /** The size limit of a text, which leaves room for the message's other fields. */
  static final int MAX_BYTES = 40_000;

  /** How many characters of an oversized text are sent inline. */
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

  /** Returns the text as displayed, without Markdown markers. */
  String shown() {
    return Markdown.plain(words, markup());
  }

  byte[] bytes() {
    return Utf8.encode(words, "text");
  }

  boolean fits() {
    return bytes().length <= MAX_BYTES;
  }

  /** Returns the inline excerpt of an oversized text. */
  Text beginning() {
    return plain(words.substring(0, words.offsetByCodePoints(0, BEGINNING)) + '…');
  }
}
