package dev.parley.cli.chat.screen;

/** The text that is being typed, and the cursor in it. */
final class InputLine {

  /** Longer than any message may be. */
  private static final int MAX_LENGTH = 64 * 1024;

  private final StringBuilder text = new StringBuilder();
  private int cursor;

  String text() {
    return text.toString();
  }

  boolean isEmpty() {
    return text.length() == 0;
  }

  String beforeCursor() {
    return text.substring(0, cursor);
  }

  /** Inserts text. Returns false if it would become too long. */
  boolean insert(String more) {
    if (text.length() + more.length() > MAX_LENGTH) {
      return false;
    }
    text.insert(cursor, more);
    cursor += more.length();
    return true;
  }

  void replace(String other) {
    text.setLength(0);
    cursor = 0;
    insert(other);
  }

  /** Empties the line and returns what was in it. */
  String take() {
    String taken = text();
    replace("");
    return taken;
  }

  void left() {
    cursor = before();
  }

  void right() {
    cursor = after();
  }

  void home() {
    cursor = 0;
  }

  void end() {
    cursor = text.length();
  }

  void wordLeft() {
    cursor = wordStart();
  }

  void wordRight() {
    while (cursor < text.length() && text.charAt(cursor) == ' ') {
      cursor++;
    }
    while (cursor < text.length() && text.charAt(cursor) != ' ') {
      cursor++;
    }
  }

  void backspace() {
    deleteFrom(before());
  }

  void delete() {
    text.delete(cursor, after());
  }

  void deleteWord() {
    deleteFrom(wordStart());
  }

  void deleteToStart() {
    deleteFrom(0);
  }

  void deleteFrom(int start) {
    text.delete(start, cursor);
    cursor = start;
  }

  /** The start of the word at the cursor, or of the one before it. */
  private int wordStart() {
    int at = cursor;
    while (at > 0 && text.charAt(at - 1) == ' ') {
      at--;
    }
    while (at > 0 && text.charAt(at - 1) != ' ') {
      at--;
    }
    return at;
  }

  /** The position one letter to the left, skipping combining marks. */
  private int before() {
    int at = cursor;
    while (at > 0) {
      int point = text.codePointBefore(at);
      at -= Character.charCount(point);
      if (!isMark(point)) {
        return at;
      }
    }
    return at;
  }

  private int after() {
    int at = cursor;
    if (at < text.length()) {
      at += Character.charCount(text.codePointAt(at));
    }
    while (at < text.length() && isMark(text.codePointAt(at))) {
      at += Character.charCount(text.codePointAt(at));
    }
    return at;
  }

  private static boolean isMark(int point) {
    return point != '\n' && Cells.width(point) == 0;
  }
}
