package dev.parley.cli.bot;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Parses Telegram's HTML parse mode, and rejects tags that Telegram does not allow.
final class TelegramHtml {

  private static final int MAX_DEPTH = 16;
  private static final Pattern TAG =
      Pattern.compile("<(/?)([a-zA-Z][a-zA-Z0-9-]{0,19}+)([^<>]*+)>");
  private static final Pattern HREF =
      Pattern.compile("(?i)\\shref\\s*+=\\s*+(?:\"([^\"]*+)\"|'([^']*+)'|(\\S++))");
  private static final Pattern ENTITY =
      Pattern.compile("&(?:(lt|gt|amp|quot)|#(\\d{1,7})|#[xX](\\p{XDigit}{1,6}));");
  private static final Map<String, String> NAMED =
      Map.of("lt", "<", "gt", ">", "amp", "&", "quot", "\"");

  private final String html;
  private final Matcher tag;
  private int position;

  private TelegramHtml(String html) {
    this.html = html;
    this.tag = TAG.matcher(html);
  }

  static Text parse(String html) {
    return new TelegramHtml(html).content("", 0).toText();
  }

  /// Reads up to the end of an element.
  ///
  /// @param name empty for the whole text
  private StyledText content(String name, int depth) {
    if (depth > MAX_DEPTH) {
      throw StyledText.cannotParse("more than " + MAX_DEPTH + " tags are nested");
    }
    StyledText text = new StyledText();
    while (tag.find(position)) {
      text.add(unescape(html.substring(position, tag.start())));
      position = tag.end();
      String found = tag.group(2).toLowerCase(Locale.ROOT);
      if (tag.group(1).isEmpty()) {
        addElement(text, found, tag.group(3), depth + 1);
      } else if (found.equals(name)) {
        return text;
      } else {
        throw StyledText.cannotParse("unexpected end tag \"" + found + '"');
      }
    }
    if (!name.isEmpty()) {
      throw StyledText.cannotParse("the tag \"" + name + "\" has no end tag");
    }
    text.add(unescape(html.substring(position)));
    return text;
  }

  private void addElement(StyledText text, String name, String attributes, int depth) {
    switch (name) {
      case "b", "strong" -> text.add(content(name, depth), StyledText.Style.BOLD);
      case "i", "em" -> text.add(content(name, depth), StyledText.Style.ITALIC);
      case "s", "strike", "del" -> text.add(content(name, depth), StyledText.Style.STRIKE);
      case "code" -> text.add(content(name, depth), StyledText.Style.CODE);
      case "u", "ins", "span", "tg-spoiler", "tg-emoji", "tg-time" ->
          text.add(content(name, depth), StyledText.Style.NONE);
      case "pre" -> text.addCodeBlock(content(name, depth));
      case "blockquote" -> text.addQuote(content(name, depth));
      case "a" -> text.addLink(content(name, depth), targetIn(attributes));
      default -> throw StyledText.cannotParse("unsupported start tag \"" + name + '"');
    }
  }

  private static String targetIn(String attributes) {
    Matcher href = HREF.matcher(attributes);
    if (!href.find()) {
      throw StyledText.cannotParse("the tag \"a\" has no href");
    }
    return unescape(
        Stream.of(1, 2, 3).map(href::group).filter(Objects::nonNull).findFirst().orElseThrow());
  }

  /// Replaces the entities that Telegram and Slack know. Others stay as they are.
  static String unescape(String text) {
    return ENTITY.matcher(text).replaceAll(entity -> Matcher.quoteReplacement(characterOf(entity)));
  }

  private static @Nullable String characterOf(MatchResult entity) {
    if (entity.group(1) != null) {
      return NAMED.get(entity.group(1));
    }
    int code =
        entity.group(2) != null
            ? Integer.parseInt(entity.group(2))
            : Integer.parseInt(entity.group(3), 16);
    boolean isCharacter =
        code > 0
            && Character.isValidCodePoint(code)
            && Character.getType(code) != Character.SURROGATE;
    return isCharacter ? Character.toString(code) : entity.group();
  }
}
