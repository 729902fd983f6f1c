package dev.parley.client.conversation;

import dev.parley.client.content.Mention;
import dev.parley.client.conversation.Markdown.Block;
import dev.parley.client.conversation.Markdown.Kind;
import dev.parley.client.conversation.Markdown.Run;
import dev.parley.client.conversation.Markdown.Style;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Parses one Markdown text in linear time: it assigns styles to each character, and then collects
/// the runs.
///
/// Markers are recognized only at word boundaries. Removing them never alters a word or joins two,
/// so they cannot disguise a URL.
final class MarkdownParser {

  private static final String SPACES = " \t\r\n\u00a0\u3000";
  private static final String MARKERS = "*_~`";
  private static final String BEFORE_WORD = MARKERS + "([{\"'“”„‘’‚«»¿¡";
  private static final String AFTER_WORD = MARKERS + ")]}\"'“”‘’«».,:;!?…。、，！？";

  /// A single marker followed by one of these characters is literal: part of a glob, a comment or a
  /// smiley.
  private static final String NOT_AFTER_SINGLE = "/.,:;)]}";

  private static final String DIGITS = "0123456789";
  private static final String LANGUAGE = "abcdefghijklmnopqrstuvwxyz+#-" + DIGITS;
  private static final int LANGUAGE_LENGTH = 20;
  private static final int NUMBER_LENGTH = 3;
  private static final int FENCE_LENGTH = 3;

  // The flags of a character. The first four are the bits of the styles.
  private static final int BOLD = 1;
  private static final int ITALIC = 2;
  private static final int STRIKE = 4;
  private static final int CODE = 8;
  private static final int HIDDEN = 16;
  private static final int STARTS_WORD = 32;
  private static final int ENDS_WORD = 64;

  private enum Marker {
    STARS(2, BOLD),
    STAR(1, BOLD),
    UNDERSCORE(1, ITALIC),
    TILDES(2, STRIKE),
    TILDE(1, STRIKE);

    final int length;
    final int style;

    Marker(int length, int style) {
      this.length = length;
      this.style = style;
    }
  }

  private final String text;
  private final @Nullable Mention[] mentionAt;
  private final byte[] flags;

  /// For each marker, where it was last opened in this line, or -1.
  private final int[] opened = new int[Marker.values().length];

  private long steps;

  MarkdownParser(String text, List<Mention> mentions) {
    this.text = text;
    this.mentionAt = new Mention[text.length()];
    this.flags = new byte[text.length()];
    List<Mention> sorted = new ArrayList<>(mentions);
    sorted.sort((a, b) -> Integer.compare(a.start(), b.start()));
    int free = 0;
    for (Mention mention : sorted) {
      if (mention.start() >= free
          && mention.start() < mention.end()
          && mention.end() <= text.length()) {
        Arrays.fill(mentionAt, mention.start(), mention.end(), mention);
        free = mention.end();
      }
    }
  }

  /// How often a character was read or flagged.
  long steps() {
    return steps;
  }

  Block asTyped() {
    return block(Kind.TEXT, "", 0, text.length());
  }

  List<Block> parse() {
    List<Block> blocks = new ArrayList<>();
    // Lines of text and of quotes are collected until a line of another kind comes.
    Kind kind = null;
    int from = 0;
    for (int start = 0, end; start <= text.length(); start = end + 1) {
      end = lineEnd(start);
      Block single = null;
      Kind next = Kind.TEXT;
      int content = itemContent(start, end);
      if (isFence(start, end, LANGUAGE_LENGTH)) {
        int close = closingFence(end + 1);
        if (skip(SPACES, end, close - 1) < close - 1) {
          String language =
              text.substring(start + FENCE_LENGTH, skip(LANGUAGE, start + FENCE_LENGTH, end));
          single = block(Kind.CODE, language, end + 1, close - 1);
        }
        end = Math.min(lineEnd(close), text.length());
      } else if (content >= 0) {
        inline(content, end);
        String label = content == start + 2 ? "•" : text.substring(start, content - 1);
        single = block(Kind.ITEM, label, content, end);
      } else if (isQuote(start, end, kind == Kind.QUOTE)) {
        next = Kind.QUOTE;
        content = Math.min(start + 2, end);
        flag(start, content, HIDDEN);
        inline(content, end);
      } else {
        inline(start, end);
      }
      if (kind != null && (single != null || next != kind)) {
        blocks.add(block(kind, "", from, start - 1));
        kind = null;
      }
      if (single != null) {
        blocks.add(single);
      } else if (kind == null) {
        kind = next;
        from = start;
      }
    }
    if (kind != null) {
      blocks.add(block(kind, "", from, text.length()));
    }
    return List.copyOf(blocks);
  }

  private boolean isFence(int start, int end, int languageLength) {
    int language = start + FENCE_LENGTH;
    return skip("`", start, end) == language
        && skip(SPACES, skip(LANGUAGE, language, Math.min(end, language + languageLength)), end)
            == end;
  }

  /// The start of the line that closes a code block, or of the line after the last.
  private int closingFence(int from) {
    int start = from;
    while (start <= text.length() && !isFence(start, lineEnd(start), 0)) {
      start = lineEnd(start) + 1;
    }
    return start;
  }

  /// Where the text of a list item starts, or -1 if the line is not one.
  private int itemContent(int start, int end) {
    int digits = skip(DIGITS, start, Math.min(end, start + NUMBER_LENGTH));
    boolean labelled = digits > start ? at(digits) == '.' : is("-*", start);
    int content = digits + 2;
    return labelled && at(digits + 1) == ' ' && skip(SPACES, content, end) < end ? content : -1;
  }

  private boolean isQuote(int start, int end, boolean continues) {
    return at(start) == '>'
        && (skip(SPACES, start + 1, end) < end ? at(start + 1) == ' ' : continues);
  }

  private void inline(int start, int end) {
    flagWordEdges(start, end);
    Arrays.fill(opened, -1);
    int afterMarkers = start;
    for (int i = start, next; i < end; i = next) {
      char c = at(i);
      next = i + 1;
      if (MARKERS.indexOf(c) < 0) {
        continue;
      }
      next = skip(String.valueOf(c), i, end);
      int length = next - i;
      if (c == '`') {
        next = code(i, next, end);
        continue;
      }
      if (afterMarkers < next) {
        afterMarkers = skip("*_~", next, end);
      }
      boolean closes = has(i, ENDS_WORD) && !is(SPACES, i - 1);
      boolean opens =
          has(i, STARTS_WORD)
              && !is(SPACES, afterMarkers)
              && (length > 1 || !is(NOT_AFTER_SINGLE, afterMarkers));
      if (c == '*' && length <= 3) {
        if (length >= 2) {
          pair(Marker.STARS, i, opens, closes);
        }
        if (length != 2) {
          pair(Marker.STAR, next - 1, opens, closes);
        }
      } else if (c == '_' && length == 1) {
        pair(Marker.UNDERSCORE, i, opens, closes);
      } else if (c == '~' && length <= 2) {
        pair(length == 1 ? Marker.TILDE : Marker.TILDES, i, opens, closes);
      }
    }
  }

  /// Flags the punctuation and markers with which each word starts and ends.
  private void flagWordEdges(int start, int end) {
    for (int from = start, to; from < end; from = to + 1) {
      to = from;
      while (!is(SPACES, to)) {
        to++;
      }
      flag(from, skip(BEFORE_WORD, from, to), STARTS_WORD);
      int tail = to;
      while (tail > from && is(AFTER_WORD, tail - 1)) {
        tail--;
      }
      flag(tail, to, ENDS_WORD);
    }
  }

  private void pair(Marker marker, int index, boolean opens, boolean closes) {
    int opener = opened[marker.ordinal()];
    if (closes && opener >= 0) {
      span(opener, index, marker.length, marker.style);
      opened[marker.ordinal()] = -1;
    } else if (opens) {
      opened[marker.ordinal()] = index;
    }
  }

  /// Reads the code that the backticks before `content` may open, and returns where to go on. The
  /// search stops at the next backticks of the same length, so no part of a line is searched more
  /// than once for each length.
  private int code(int opener, int content, int end) {
    int length = content - opener;
    if (length > FENCE_LENGTH || !has(opener, STARTS_WORD) || is(SPACES, content)) {
      return content;
    }
    for (int i = content, next; i < end; i = Math.max(next, i + 1)) {
      next = skip("`", i, end);
      if (next - i == length) {
        if (!has(i, ENDS_WORD)) {
          return content;
        }
        span(opener, i, length, CODE);
        return next;
      }
    }
    return content;
  }

  private void span(int opener, int closer, int length, int style) {
    flag(opener, opener + length, HIDDEN);
    flag(opener + length, closer, style);
    flag(closer, closer + length, HIDDEN);
  }

  private Block block(Kind kind, String label, int start, int end) {
    List<Run> runs = new ArrayList<>();
    StringBuilder run = new StringBuilder();
    int first = start;
    for (int i = start; i < end; i++) {
      if (has(i, HIDDEN)) {
        continue;
      }
      if (!run.isEmpty()
          && (styleBits(i) != styleBits(first) || mentionAt[i] != mentionAt[first])) {
        runs.add(new Run(run.toString(), styles(first), mentionAt[first]));
        run.setLength(0);
      }
      if (run.isEmpty()) {
        first = i;
      }
      run.append(text.charAt(i));
    }
    if (!run.isEmpty()) {
      runs.add(new Run(run.toString(), styles(first), mentionAt[first]));
    }
    return new Block(kind, label, List.copyOf(runs));
  }

  private int styleBits(int index) {
    return flags[index] & (HIDDEN - 1);
  }

  private Set<Style> styles(int index) {
    Set<Style> styles = EnumSet.allOf(Style.class);
    styles.removeIf(style -> !has(index, 1 << style.ordinal()));
    return Collections.unmodifiableSet(styles);
  }

  private int lineEnd(int start) {
    int end = start;
    while (at(end) != '\n') {
      end++;
    }
    return end;
  }

  /// The first index from `start` that holds none of the characters, at most `end`.
  private int skip(String characters, int start, int end) {
    int index = start;
    while (index < end && is(characters, index)) {
      index++;
    }
    return index;
  }

  private boolean is(String characters, int index) {
    return characters.indexOf(at(index)) >= 0;
  }

  /// Returns the character at an index, treating mentions as capital letters and out-of-range
  /// indexes as line breaks.
  private char at(int index) {
    steps++;
    if (index < 0 || index >= text.length()) {
      return '\n';
    }
    return mentionAt[index] == null ? text.charAt(index) : 'X';
  }

  private boolean has(int index, int flag) {
    steps++;
    return (flags[index] & flag) != 0;
  }

  private void flag(int start, int end, int flag) {
    for (int i = start; i < end; i++) {
      steps++;
      flags[i] = (byte) (flags[i] | flag);
    }
  }
}
