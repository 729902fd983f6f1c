package dev.parley.cli.chat.screen;

import dev.parley.cli.shell.Printable;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;
import org.jline.utils.WCWidth;

/**
 * Lays out text in terminal cells. Control characters are escaped, since the text is untrusted.
 * Emoji joiners and modifiers are dropped, because terminals don't agree on the width of the
 * result.
 */
final class Cells {

  private static final int ZERO_WIDTH_JOINER = 0x200d;
  private static final int FIRST_SKIN_TONE = 0x1f3fb;
  private static final int LAST_SKIN_TONE = 0x1f3ff;

  /** Tags turn the black flag into that of a region. */
  private static final int FIRST_TAG = 0xe0020;

  private static final int LAST_TAG = 0xe007f;

  /** Two of these letters make the flag of a country, which takes two columns. */
  private static final int FIRST_FLAG_LETTER = 0x1f1e6;

  private static final int LAST_FLAG_LETTER = 0x1f1ff;

  /** The emoji that take two columns, although JLine counts one. In ascending order. */
  private static final String WIDE_EMOJI =
      "⌚⌛⏩⏪⏫⏬⏰⏳◽◾☔☕♈♉♊♋♌♍♎♏♐♑♒♓♿⚓⚡⚪⚫⚽⚾⛄⛅⛎⛔⛪⛲⛳⛵⛺⛽✅✊✋✨❌❎❓❔❕❗➕➖➗➰➿⬛⬜⭐⭕";

  /** The limit of combining marks on one letter; more could paint over other lines. */
  private static final int MAX_MARKS = 4;

  private Cells() {}

  /** Escapes text so that it is safe to show in one line. */
  static String visible(String text) {
    StringBuilder safe = new StringBuilder(text.length());
    int marks = 0;
    for (int point : Printable.of(withoutModifiers(text)).codePoints().toArray()) {
      marks = width(point) == 0 ? marks + 1 : 0;
      if (marks <= MAX_MARKS) {
        safe.appendCodePoint(point);
      }
    }
    return safe.toString();
  }

  private static String withoutModifiers(String text) {
    StringBuilder kept = new StringBuilder(text.length());
    text.codePoints().filter(point -> !isLeftOut(point)).forEach(kept::appendCodePoint);
    return kept.toString();
  }

  private static boolean isLeftOut(int point) {
    return point == ZERO_WIDTH_JOINER
        || isVariationSelector(point)
        || point >= FIRST_TAG && point <= LAST_TAG
        || point >= FIRST_SKIN_TONE && point <= LAST_SKIN_TONE;
  }

  private static boolean isVariationSelector(int point) {
    return point >= 0xfe00 && point <= 0xfe0f || point >= 0xe0100 && point <= 0xe01ef;
  }

  static int width(int point) {
    if (point >= FIRST_FLAG_LETTER && point <= LAST_FLAG_LETTER) {
      return 1;
    }
    return point >= WIDE_EMOJI.charAt(0) && WIDE_EMOJI.indexOf(point) >= 0
        ? 2
        : Math.max(0, WCWidth.wcwidth(point));
  }

  /** The number of columns that visible text takes. */
  static int width(String text) {
    return text.codePoints().map(Cells::width).sum();
  }

  /** Truncates or pads visible text to exactly this many columns. */
  static String fit(String text, int columns) {
    int width = width(text);
    if (width <= columns) {
      return text + " ".repeat(columns - width);
    }
    if (columns <= 0) {
      return "";
    }
    String begin = text.substring(0, end(text, 0, columns - 1));
    return begin + '…' + " ".repeat(columns - 1 - width(begin));
  }

  /** The index after the last character that fits into this many columns. */
  static int end(String text, int from, int columns) {
    int width = 0;
    int i = from;
    while (i < text.length()) {
      int point = text.codePointAt(i);
      width += width(point);
      if (width > columns) {
        return i;
      }
      i += Character.charCount(point);
    }
    return i;
  }

  /** Breaks text into visible lines, between words where it can. There is at least one line. */
  static List<String> wrap(String text, int columns) {
    List<String> lines =
        text.lines()
            .flatMap(line -> wrap(new AttributedString(visible(line)), columns).stream())
            .map(AttributedString::toString)
            .toList();
    return lines.isEmpty() ? List.of("") : lines;
  }

  /** Breaks one line that is visible already, and keeps its styles. */
  static List<AttributedString> wrap(AttributedString styled, int columns) {
    List<AttributedString> lines = new ArrayList<>();
    String line = styled.toString();
    int from = 0;
    do {
      int end = end(line, from, Math.max(2, columns));
      int next = end;
      if (end < line.length()) {
        int space = line.substring(from, end + 1).lastIndexOf(' ');
        if (space > 0) {
          end = from + space;
          next = end + 1;
        }
      }
      lines.add(styled.subSequence(from, end));
      from = next;
    } while (from < line.length());
    return lines;
  }
}
