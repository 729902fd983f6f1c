package dev.parley.cli.chat.screen;

import dev.parley.client.chat.Chat;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/**
 * The list of conversations, with the numbers that Alt opens, the unread counts, and an @ for an
 * unread mention.
 */
final class ListView {

  private static final int NUMBERS = 9;
  private static final int LARGEST_COUNT = 999;
  private static final AttributedStyle QUIET = AttributedStyle.DEFAULT.faint();
  private static final AttributedStyle UNREAD =
      AttributedStyle.BOLD.foreground(AttributedStyle.YELLOW);

  private final ScreenModel model;
  private final int width;

  ListView(ScreenModel model, int width) {
    this.model = model;
    this.width = width;
  }

  /** At most so many lines around the open conversation. */
  List<AttributedString> draw(int height) {
    List<AttributedString> lines = new ArrayList<>();
    int open = 0;
    int number = 1;
    String heading = "Chats";
    for (Chat chat : model.chats.sorted()) {
      if (!heading(chat).equals(heading)) {
        heading = heading(chat);
        lines.add(new AttributedString(Cells.fit(" " + heading, width), QUIET));
      }
      if (chat == model.chats.open()) {
        open = lines.size();
      }
      lines.add(line(chat, number++));
    }
    int from = Math.max(0, Math.min(open - height / 2, lines.size() - height));
    return lines.subList(from, Math.min(lines.size(), from + height));
  }

  private String heading(Chat chat) {
    if (model.chats.isArchived(chat)) {
      return "Archived";
    } else if (model.chats.isPinned(chat)) {
      return "Pinned";
    }
    return chat.isRequest() ? "Message requests" : "Chats";
  }

  private AttributedString line(Chat chat, int number) {
    boolean isOpen = chat == model.chats.open();
    String count = count(chat);
    AttributedStyle style =
        isOpen
            ? AttributedStyle.INVERSE
            : chat.unread() > 0 ? AttributedStyle.BOLD : AttributedStyle.DEFAULT;
    String name = Cells.fit(model.names.of(chat), width - 4 - Cells.width(count));
    return new AttributedStringBuilder()
        .append(number <= NUMBERS ? " " + number + " " : "   ", isOpen ? style : QUIET)
        .append(name, style)
        .append(count, isOpen ? style : isQuiet(chat) ? QUIET : UNREAD)
        .append(" ", style)
        .toAttributedString();
  }

  private boolean isQuiet(Chat chat) {
    return model.isMuted(chat) && !chat.hasUnreadMention();
  }

  private static String count(Chat chat) {
    if (chat.unread() == 0) {
      return "";
    }
    boolean isMore = chat.isUnreadCapped() || chat.unread() > LARGEST_COUNT;
    return (chat.hasUnreadMention() ? " @ " : " ")
        + Math.min(chat.unread(), LARGEST_COUNT)
        + (isMore ? "+" : "");
  }
}
