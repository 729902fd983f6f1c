package dev.parley.cli.bot;

import dev.parley.base.Utf8;
import dev.parley.client.content.Keyboard;
import dev.parley.client.content.Markup;
import dev.parley.client.conversation.Markdown;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The text of a message that the bot sends.
///
/// @param markdown whether the text is in Parley's Markdown
record Text(String words, boolean markdown, @Nullable Keyboard keyboard) {

  /// The size limit of a text with its keyboard, which leaves room for the message's other fields.
  static final int MAX_BYTES = 40_000;

  /// How many characters of an oversized text are sent inline.
  private static final int BEGINNING = 1_000;

  Text(String words, boolean markdown) {
    this(words, markdown, null);
  }

  static Text plain(String words) {
    return new Text(words, false);
  }

  static Text ofMarkdown(String words) {
    return new Text(words, words.length() <= MAX_BYTES && Markdown.isUsedIn(words));
  }

  Text withKeyboard(@Nullable Keyboard other) {
    return new Text(words, markdown, other);
  }

  Markup markup() {
    return Keyboard.set(Markup.of(markdown, List.of()), keyboard);
  }

  /// Returns the text as displayed, without Markdown markers.
  String shown() {
    return Markdown.plain(words, markup());
  }

  byte[] bytes() {
    return Utf8.encode(words, "text");
  }

  boolean fits() {
    return bytes().length + (keyboard == null ? 0 : keyboard.encode().length()) <= MAX_BYTES;
  }

  /// Returns the inline excerpt of an oversized text.
  Text beginning() {
    return plain(words.substring(0, words.offsetByCodePoints(0, BEGINNING)) + '…')
        .withKeyboard(keyboard);
  }
}
