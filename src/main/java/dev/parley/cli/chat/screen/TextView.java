package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.text.ContentText;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.conversation.Markdown.Block;
import dev.parley.client.conversation.Markdown.Kind;
import dev.parley.client.conversation.Markdown.Run;
import dev.parley.client.conversation.Markdown.Style;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/** Lays out the text of one message, with Markdown and mentions as terminal styles. */
final class TextView {

  private static final AttributedStyle QUIET = AttributedStyle.DEFAULT.faint();

  /** A narrower line has no room for the marks of quotes and lists. */
  private static final int NARROWEST = 4;

  /** A line before it is wrapped. */
  private record Paragraph(String mark, String nextMark, AttributedStringBuilder text) {}

  private final ScreenModel model;
  private final List<Paragraph> paragraphs = new ArrayList<>();

  /** Whether the last paragraph is ordinary text, which more words may follow. */
  private boolean isOpen = true;

  /**
   * @param indent how many columns stay free in the first line
   */
  TextView(ScreenModel model, int indent) {
    this.model = model;
    begin("", "");
    last().append("\u00a0".repeat(indent));
  }

  /** Adds a text after a space. A quote, a list or a block of code begins in a new line. */
  void add(String text, Markup markup) {
    List<Block> blocks = text.isEmpty() ? List.of() : Markdown.blocksOf(text, markup);
    for (int i = 0; i < blocks.size(); i++) {
      Block block = blocks.get(i);
      if (i == 0 && block.kind() == Kind.TEXT) {
        last().append(' ');
      } else {
        begin(block);
      }
      block.runs().forEach(run -> add(run, block.kind()));
      isOpen = block.kind() != Kind.CODE;
    }
  }

  /** Adds words that have no markup, such as the name of a file. */
  void append(String words) {
    addWords(words, AttributedStyle.DEFAULT);
  }

  /** Adds words that are not the author's, such as "(edited)". No text can have their style. */
  void note(String words) {
    addWords(words, QUIET);
  }

  private void addWords(String words, AttributedStyle style) {
    if (isOpen) {
      last().append(' ');
    } else {
      begin("", "");
      isOpen = true;
    }
    append(words, style);
  }

  private void begin(Block block) {
    switch (block.kind()) {
      case TEXT -> begin("", "");
      case QUOTE -> begin("> ", "> ");
      case CODE -> begin("  ", "  ");
      case ITEM -> begin(block.label() + ' ', " ".repeat(block.label().length() + 1));
    }
  }

  private void begin(String mark, String nextMark) {
    paragraphs.add(new Paragraph(mark, nextMark, new AttributedStringBuilder()));
  }

  private AttributedStringBuilder last() {
    return paragraphs.get(paragraphs.size() - 1).text();
  }

  private void add(Run run, Kind kind) {
    AttributedStyle style = style(run, kind);
    if (run.mention() != null) {
      append(ContentText.of(run.mention(), model.names::of), style);
      return;
    }
    String[] lines = run.text().split("\r?\n", -1);
    append(lines[0], style);
    for (int i = 1; i < lines.length; i++) {
      String mark = paragraphs.get(paragraphs.size() - 1).nextMark();
      begin(mark, mark);
      append(lines[i], style);
    }
  }

  /** Drops combining marks at the beginning: those of many runs would pile up on one letter. */
  private void append(String text, AttributedStyle style) {
    String visible = Cells.visible(text);
    last().append(visible.substring(Cells.end(visible, 0, 0)), style);
  }

  private AttributedStyle style(Run run, Kind kind) {
    AttributedStyle style = AttributedStyle.DEFAULT;
    for (Style one : run.styles()) {
      style =
          switch (one) {
            case BOLD -> style.bold();
            case ITALIC -> style.italic();
            case STRIKE -> style.crossedOut();
            case CODE -> style.foreground(AttributedStyle.GREEN);
          };
    }
    Mention mention = run.mention();
    if (mention != null) {
      boolean isUser = mention.isAll() || mention.user().equals(model.self);
      return style.bold().foreground(isUser ? AttributedStyle.YELLOW : AttributedStyle.CYAN);
    }
    return kind == Kind.CODE ? style.foreground(AttributedStyle.GREEN) : style;
  }

  /** The lines at a width. There is at least one. */
  List<AttributedString> lines(int width) {
    List<AttributedString> lines = new ArrayList<>();
    for (Paragraph paragraph : paragraphs) {
      boolean hasRoom = width - paragraph.mark().length() >= NARROWEST;
      String mark = hasRoom ? paragraph.mark() : "";
      for (AttributedString line :
          Cells.wrap(paragraph.text().toAttributedString(), width - mark.length())) {
        lines.add(
            new AttributedStringBuilder().append(mark, QUIET).append(line).toAttributedString());
        mark = hasRoom ? paragraph.nextMark() : "";
      }
    }
    return lines;
  }
}
