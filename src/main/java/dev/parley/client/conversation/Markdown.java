package dev.parley.client.conversation;

import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The Markdown subset of messages. Its grammar is in `docs/protocol/conversation.md`.
///
/// The result is flat: a list of blocks, each a list of runs. There is no link syntax: a client
/// detects URLs in the text of a run, so a link always shows its target.
public final class Markdown {

  /// A text that would have more blocks and runs than this is shown as typed.
  public static final int MAX_ELEMENTS = 500;

  public enum Kind {
    TEXT,
    QUOTE,
    ITEM,
    CODE
  }

  public enum Style {
    BOLD,
    ITALIC,
    STRIKE,
    CODE
  }

  /// One or more whole lines. A blank line between two other blocks is a text without runs.
  ///
  /// @param label "•" or a number such as "2." for an item, the language for code, else empty
  public record Block(Kind kind, String label, List<Run> runs) {}

  /// Text in one style. It may contain line breaks and control characters.
  ///
  /// @param mention the mention that covers exactly this text
  public record Run(String text, Set<Style> styles, @Nullable Mention mention) {}

  private Markdown() {}

  /// Parses a text as Markdown. Markers inside a mention are ordinary characters.
  public static List<Block> parse(String text, List<Mention> mentions) {
    List<Block> blocks = new MarkdownParser(text, mentions).parse();
    int elements = blocks.stream().mapToInt(block -> 1 + block.runs().size()).sum();
    return elements <= MAX_ELEMENTS ? blocks : asTyped(text, mentions);
  }

  /// Returns the blocks of a message: parsed if it is flagged as Markdown, otherwise verbatim.
  public static List<Block> blocksOf(String text, Markup markup) {
    return markup.markdown() ? parse(text, markup.mentions()) : asTyped(text, markup.mentions());
  }

  /// Whether parsing changes how the text is shown. Only then is it sent as Markdown.
  public static boolean isUsedIn(String text) {
    return !parse(text, List.of()).equals(asTyped(text, List.of()));
  }

  /// The text without markers. Mentions stay as typed.
  public static String plain(String text, Markup markup) {
    return markup.markdown() ? join(parse(text, markup.mentions()), Run::text) : text;
  }

  /// The text without markers, and with each mention replaced by what `label` returns.
  public static String plain(String text, Markup markup, Function<Mention, String> label) {
    return join(
        blocksOf(text, markup),
        run -> run.mention() == null ? run.text() : label.apply(run.mention()));
  }

  /// The text with its markers, and with each mention replaced by what `label` returns.
  public static String withLabels(String text, Markup markup, Function<Mention, String> label) {
    StringBuilder result = new StringBuilder();
    int from = 0;
    for (Mention mention : markup.mentions()) {
      result.append(text, from, mention.start()).append(label.apply(mention));
      from = mention.end();
    }
    return result.append(text, from, text.length()).toString();
  }

  /// Returns a text without Markdown markers, and with each mention replaced by an address prefix.
  public static Content.Text withAddresses(Content.Text content) {
    return flatten(content, run -> run.mention() == null ? run.text() : address(run.mention()));
  }

  private static String address(Mention mention) {
    return mention.isAll() ? "@all" : '@' + mention.user().toString().substring(0, 8) + '…';
  }

  private static Content.Text flatten(Content.Text content, Function<Run, String> textOf) {
    if (content.markup().equals(Markup.NONE)) {
      return content;
    }
    StringBuilder text = new StringBuilder();
    List<Mention> mentions = new ArrayList<>();
    String separator = "";
    for (Block block : blocksOf(content.text(), content.markup())) {
      text.append(separator).append(bullet(block));
      separator = "\n";
      for (Run run : block.runs()) {
        int start = text.length();
        text.append(textOf.apply(run));
        if (run.mention() != null) {
          mentions.add(new Mention(start, text.length(), run.mention().user()));
        }
      }
    }
    return content.withText(text.toString()).withMarkup(Markup.of(false, mentions));
  }

  private static String bullet(Block block) {
    return block.kind() == Kind.ITEM ? block.label() + " " : "";
  }

  private static List<Block> asTyped(String text, List<Mention> mentions) {
    return List.of(new MarkdownParser(text, mentions).asTyped());
  }

  private static String join(List<Block> blocks, Function<Run, String> textOf) {
    return blocks.stream()
        .map(block ->
            bullet(block) + block.runs().stream().map(textOf).collect(Collectors.joining()))
        .collect(Collectors.joining("\n"));
  }
}
