package dev.parley.cli.bot;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads Telegram's parse modes `Markdown` and `MarkdownV2`.
final class TelegramMarkdown {

  private static final int MAX_DEPTH = 16;
  private static final String FENCE = "```";
  private static final Pattern LANGUAGE = Pattern.compile("[\\w+#-]{1,20}+\n");

  /// The style markers. A marker that is a prefix of a longer one comes after it.
  private static final List<Map.Entry<String, StyledText.Style>> STYLES =
      List.of(
          Map.entry("*", StyledText.Style.BOLD),
          Map.entry("__", StyledText.Style.NONE),
          Map.entry("_", StyledText.Style.ITALIC),
          Map.entry("~", StyledText.Style.STRIKE),
          Map.entry("||", StyledText.Style.NONE));

  /// The special characters of Telegram's legacy Markdown, which are the only ones that it can
  /// escape.
  private static final String FIRST_MARKERS = "*_`[";

  private final String source;

  /// Whether this is MarkdownV2. Legacy Markdown has no nesting, and no escapes between markers.
  private final boolean isSecondVersion;

  private int position;

  private TelegramMarkdown(String source, boolean isSecondVersion) {
    this.source = source;
    this.isSecondVersion = isSecondVersion;
  }

  static Text parse(String source, boolean isSecondVersion) {
    return new TelegramMarkdown(source, isSecondVersion).content("", 0, false).toText();
  }

  /// Parses up to a closing marker.
  ///
  /// @param end empty for the whole text
  /// @param isLiteral whether other markers are treated as plain text
  private StyledText content(String end, int depth, boolean isLiteral) {
    if (depth > MAX_DEPTH) {
      throw StyledText.cannotParse("more than " + MAX_DEPTH + " styles are nested");
    }
    StyledText text = new StyledText();
    while (position < source.length()) {
      if (!end.isEmpty() && skip(end)) {
        return text;
      } else if (isEscape(depth)) {
        text.add(source.substring(position + 1, position + 2));
        position += 2;
      } else if (isLiteral || !addEntity(text, depth + 1)) {
        text.add(source.substring(position, ++position));
      }
    }
    if (!end.isEmpty()) {
      throw StyledText.cannotParse("a closing " + end + " is missing");
    }
    return text;
  }

  private boolean isEscape(int depth) {
    if (source.charAt(position) != '\\' || position + 1 == source.length()) {
      return false;
    }
    char next = source.charAt(position + 1);
    return isSecondVersion ? next < 127 : depth == 0 && FIRST_MARKERS.indexOf(next) >= 0;
  }

  /// Parses the entity at the current position. Returns false if no marker starts there.
  private boolean addEntity(StyledText text, int depth) {
    if (skip(FENCE)) {
      Matcher language = LANGUAGE.matcher(source).region(position, source.length());
      position = language.lookingAt() ? language.end() : position;
      text.addCodeBlock(content(FENCE, depth, true));
    } else if (skip("`")) {
      text.add(content("`", depth, true), StyledText.Style.CODE);
    } else if (skip("[") || isSecondVersion && skip("![")) {
      StyledText label = content("]", depth, !isSecondVersion);
      if (skip("(")) {
        text.addLink(label, content(")", depth, true).toText().words());
      } else {
        text.add("[");
        text.add(label, StyledText.Style.NONE);
        text.add("]");
      }
    } else {
      return addStyle(text, depth);
    }
    return true;
  }

  private boolean addStyle(StyledText text, int depth) {
    for (Map.Entry<String, StyledText.Style> style : STYLES) {
      String marker = style.getKey();
      if ((isSecondVersion || FIRST_MARKERS.contains(marker)) && skip(marker)) {
        text.add(content(marker, depth, !isSecondVersion), style.getValue());
        return true;
      }
    }
    return false;
  }

  private boolean skip(String marker) {
    boolean isHere = source.startsWith(marker, position);
    position += isHere ? marker.length() : 0;
    return isHere;
  }
}
