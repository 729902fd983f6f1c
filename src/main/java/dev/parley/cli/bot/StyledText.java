package dev.parley.cli.bot;

import java.util.regex.Pattern;

/// Collects words with their styles, and writes them as Parley's Markdown.
final class StyledText {

  /// The styles that Parley has, and `NONE` for all others.
  enum Style {
    BOLD("*"),
    ITALIC("_"),
    STRIKE("~"),
    CODE("`"),
    NONE("");

    final String marker;

    Style(String marker) {
      this.marker = marker;
    }
  }

  /// Matches layout characters: whitespace, list bullets and quote markers.
  private static final Pattern LAYOUT = Pattern.compile("[\\s>•-]");

  private static final Pattern LINK = Pattern.compile("(?i)(https?://|mailto:|tel:)\\S+");

  /// The scheme of links to Telegram's users and emoji, of which only the label is kept.
  private static final String TELEGRAM_LINK = "tg://";

  private final StringBuilder plain = new StringBuilder();
  private final StringBuilder markdown = new StringBuilder();

  void add(String words) {
    plain.append(words);
    markdown.append(words);
  }

  /// Appends styled text. Markers must touch word boundaries, and are repeated on each line.
  void add(StyledText part, Style style) {
    plain.append(part.plain);
    String[] lines = (style == Style.CODE ? part.plain : part.markdown).toString().split("\n", -1);
    for (int i = 0; i < lines.length; i++) {
      String line = lines[i];
      String words = line.strip();
      markdown.append(i == 0 ? "" : "\n");
      if (words.isEmpty()) {
        markdown.append(line);
      } else {
        markdown.append(line, 0, line.length() - line.stripLeading().length());
        markdown.append(style.marker).append(words).append(style.marker);
        markdown.append(line, line.stripTrailing().length(), line.length());
      }
    }
  }

  void addCodeBlock(StyledText code) {
    String lines = code.plain.toString().replaceFirst("^\n", "").stripTrailing();
    if (!lines.isEmpty()) {
      startLine();
      plain.append(lines).append('\n');
      markdown.append("```\n").append(lines).append("\n```\n");
    }
  }

  void addQuote(StyledText quote) {
    startLine();
    plain.append(quote.plain).append('\n');
    quote.markdown.toString().lines().forEach(line -> markdown.append("> " + line + '\n'));
  }

  private void startLine() {
    if (!plain.isEmpty() && plain.charAt(plain.length() - 1) != '\n') {
      add("\n");
    }
  }

  /// Appends a label followed by its URL, since Parley has no links that hide their target.
  void addLink(StyledText label, String url) {
    boolean isTelegram = url.startsWith(TELEGRAM_LINK);
    if (!isTelegram && !LINK.matcher(url).matches()) {
      throw cannotParse("a link must begin with http://, https://, mailto: or tel:");
    }
    String words = label.plain.toString();
    if (!isTelegram && (words.isBlank() || words.equals(url))) {
      add(url);
    } else {
      add(label, Style.NONE);
      add(isTelegram ? "" : " (" + url + ')');
    }
  }

  /// Returns the Markdown, or the plain text if rendering would drop a character or show a marker.
  /// Parley's Markdown has no escapes, and no styles inside a word.
  Text toText() {
    Text styled = Text.ofMarkdown(markdown.toString().strip());
    Text unstyled = Text.plain(plain.toString().strip());
    boolean isFaithful = withoutLayout(styled.shown()).equals(withoutLayout(unstyled.words()));
    return isFaithful && !styled.equals(Text.ofMarkdown(unstyled.words())) ? styled : unstyled;
  }

  private static String withoutLayout(String text) {
    return LAYOUT.matcher(text).replaceAll("");
  }

  /// Creates Telegram's parse error. Bot programs match its prefix, and then resend the text
  /// without styles.
  static CallRefused cannotParse(String reason) {
    return CallRefused.badRequest("can't parse entities: " + reason);
  }
}
