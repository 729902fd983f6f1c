package dev.parley.cli.bot;

import java.util.regex.Pattern;

/** Collects words with their styles, and writes them as Parley's Markdown. */
final class StyledText {

  /** The styles that Parley has, and {@code NONE} for all others. */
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

  /** What only arranges a text in lines, lists and quotes. */
  private static final Pattern LAYOUT = Pattern.compile("[\\s>•-]");

  private static final Pattern LINK = Pattern.compile("(?i)(https?://|mailto:|tel:)\\S+");

  /** Links to Telegram's users and emoji. Their words say enough. */
  private static final String TELEGRAM_LINK = "tg://";

  private final StringBuilder plain = new StringBuilder();
  private final StringBuilder markdown = new StringBuilder();

  void add(String words) {
    plain.append(words);
    markdown.append(words);
  }

  /** Markers stand at the edges of words, and in each line anew. */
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

  /** Parley has no links that hide their target, so it follows the words. */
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

  /**
   * Parley's Markdown has no escapes, and no styles inside a word. If it would swallow a character
   * of the text or show a marker, the text goes without its styles.
   */
  Text toText() {
    Text styled = Text.ofMarkdown(markdown.toString().strip());
    Text unstyled = Text.plain(plain.toString().strip());
    boolean isFaithful = withoutLayout(styled.shown()).equals(withoutLayout(unstyled.words()));
    return isFaithful && !styled.equals(Text.ofMarkdown(unstyled.words())) ? styled : unstyled;
  }

  private static String withoutLayout(String text) {
    return LAYOUT.matcher(text).replaceAll("");
  }

  /** Programs look for these first words, and then send the text again without its styles. */
  static CallRefused cannotParse(String reason) {
    return CallRefused.badRequest("can't parse entities: " + reason);
  }
}
