package dev.parley.shell;

import dev.parley.base.VisibleCharacters;

/** Escapes text from others, which could contain control sequences for the terminal. */
public final class Printable {

  private Printable() {}

  /** Escapes line breaks, control sequences, and characters that are invisible or reverse text. */
  public static String of(String text) {
    StringBuilder safe = new StringBuilder(text.length());
    text.codePoints().forEach(point -> append(safe, point));
    return safe.toString();
  }

  private static void append(StringBuilder safe, int point) {
    if (point == '\n') {
      safe.append('⏎');
    } else if (point == '\t') {
      safe.append(' ');
    } else if (VisibleCharacters.contains(point)) {
      safe.appendCodePoint(point);
    } else {
      safe.append("\\u{").append(Integer.toHexString(point)).append('}');
    }
  }

  /** Quotes untrusted text, so that it cannot imitate the columns next to it. */
  public static String quoted(String text) {
    return '"' + of(text).replace('"', '\'') + '"';
  }
}
