package dev.parley.cli.chat.screen;

import dev.parley.client.chat.Chat;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/** Draws the input line. If it is too long, the part around the cursor is shown. */
final class InputView {

  private final AttributedString line;
  private final int cursor;

  InputView(ScreenModel model, int width) {
    if (model.isChoosing()) {
      line = new AttributedString(Cells.fit(MessageChooser.REACTIONS, width - 1).stripTrailing());
      cursor = Cells.width(line.toString());
      return;
    }
    String prompt =
        switch (model.mode) {
          case WRITE -> "> ";
          case JUMP -> "Go to: ";
          case SEARCH -> "Search: ";
        };
    InputLine input = model.input();
    String text = Cells.visible(input.text());
    String before = Cells.visible(input.beforeCursor());
    int room = width - prompt.length() - 1;
    int from = 0;
    int column = Cells.width(before);
    while (column > room && from < before.length()) {
      int next = Cells.end(before, from, Math.max(2, room / 2));
      column -= Cells.width(before.substring(from, next));
      from = next;
    }
    AttributedStringBuilder shown = new AttributedStringBuilder();
    shown.append(prompt, AttributedStyle.BOLD);
    if (input.isEmpty()) {
      shown.append(Cells.fit(hint(model), room), AttributedStyle.DEFAULT.faint());
    } else {
      shown.append(text.substring(from, Cells.end(text, from, room)));
    }
    line = shown.toAttributedString();
    cursor = prompt.length() + column;
  }

  private static String hint(ScreenModel model) {
    return switch (model.mode) {
      case JUMP -> "a name; Enter opens, Esc goes back";
      case SEARCH -> "words, from:NAME, in:here; Enter goes there, Esc goes back";
      case WRITE -> {
        Chat open = model.chats.open();
        yield open == null ? "/help" : "Write to " + model.names.of(open);
      }
    };
  }

  AttributedString line() {
    return line;
  }

  int cursor() {
    return cursor;
  }
}
