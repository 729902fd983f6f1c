package dev.parley.cli.shell;

import dev.parley.base.VisibleCharacters;
import io.vertx.core.json.JsonObject;
import java.util.HexFormat;

/// Escapes text from others, which could contain control sequences for the terminal.
public final class Printable {

  private Printable() {}

  /// Escapes line breaks, control sequences, and characters that are invisible or reverse text.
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

  /// Encodes JSON with the same characters escaped. JSON itself allows most of them, such as C1
  /// controls and those that reverse text. A parser reads the same values either way.
  public static String json(JsonObject json) {
    return jsonLine(json.encode());
  }

  /// Escapes a line of encoded JSON without changing its values. Tabs may indent it, and stay.
  public static String jsonLine(String line) {
    StringBuilder safe = new StringBuilder();
    for (int point : line.codePoints().toArray()) {
      if (point == '\t' || VisibleCharacters.contains(point)) {
        safe.appendCodePoint(point);
      } else {
        for (char unit : Character.toChars(point)) {
          safe.append("\\u").append(HexFormat.of().toHexDigits(unit));
        }
      }
    }
    return safe.toString();
  }

  /// Quotes untrusted text, so that it cannot imitate the columns next to it.
  public static String quoted(String text) {
    return '"' + of(text).replace('"', '\'') + '"';
  }
}
