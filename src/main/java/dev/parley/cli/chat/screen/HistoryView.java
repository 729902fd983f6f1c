package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.screen.Chat.ScrollPosition;
import dev.parley.protocol.Hlc;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/**
 * Draws the messages of a conversation at a given width. Only the visible ones are laid out, from
 * the bottom up.
 */
final class HistoryView {

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("EEEE, d MMMM yyyy", Locale.ENGLISH);
  private static final int INDENT = 6;
  private static final AttributedStyle QUIET = AttributedStyle.DEFAULT.faint();
  private static final AttributedStyle NEW =
      AttributedStyle.BOLD.foreground(AttributedStyle.YELLOW);

  private final ChatModel model;
  private final Chat chat;
  private final int width;
  private final ZoneId zone;
  private final Entry lastOwn;

  HistoryView(ChatModel model, Chat chat, int width, ZoneId zone) {
    this.model = model;
    this.chat = chat;
    this.width = width;
    this.zone = zone;
    this.lastOwn = chat.lastOwn(model.self).orElse(null);
  }

  /** Draws at most {@code height} lines, ending at the scroll position. */
  List<AttributedString> draw(int height) {
    ScrollPosition from = chat.place;
    Entry entry = from == null ? last() : from.bottom();
    int hidden = from == null ? 0 : from.hidden();
    List<AttributedString> upwards = new ArrayList<>();
    while (entry != null && upwards.size() < height) {
      List<AttributedString> lines = lines(entry);
      for (int i = lines.size() - 1 - hidden; i >= 0 && upwards.size() < height; i--) {
        upwards.add(lines.get(i));
      }
      hidden = 0;
      entry = chat.entries.lower(entry);
    }
    Collections.reverse(upwards);
    return upwards;
  }

  /**
   * Scrolls up, or down if {@code lines} is negative, but not beyond the first message.
   *
   * @return whether there may be earlier messages that have to be loaded
   */
  boolean scroll(int lines, int height) {
    if (chat.entries.isEmpty()) {
      return chat.earlier != null;
    }
    ScrollPosition from = chat.place == null ? new ScrollPosition(last(), 0) : chat.place;
    chat.place = move(from, lines);
    int missing = height - draw(height).size();
    if (missing > 0) {
      chat.place = chat.place == null ? null : move(chat.place, -missing);
    }
    return chat.earlier != null && (missing > 0 || draw(2 * height).size() < 2 * height);
  }

  /** The scroll position {@code lines} lines higher; null for the end. */
  private ScrollPosition move(ScrollPosition from, int lines) {
    Entry entry = from.bottom();
    int hidden = from.hidden() + lines;
    while (hidden < 0) {
      entry = chat.entries.higher(entry);
      if (entry == null) {
        return null;
      }
      hidden += lines(entry).size();
    }
    for (int size = lines(entry).size(); hidden >= size; size = lines(entry).size()) {
      Entry above = chat.entries.lower(entry);
      if (above == null) {
        return new ScrollPosition(entry, size - 1);
      }
      hidden -= size;
      entry = above;
    }
    return hidden == 0 && entry.equals(last()) ? null : new ScrollPosition(entry, hidden);
  }

  private Entry last() {
    return chat.entries.isEmpty() ? null : chat.entries.last();
  }

  private List<AttributedString> lines(Entry entry) {
    List<AttributedString> lines = new ArrayList<>();
    Entry above = chat.entries.lower(entry);
    if (above == null || !day(above).equals(day(entry))) {
      lines.add(rule(DAY.format(day(entry)), QUIET));
    }
    if (above != null && entry.equals(chat.firstNew)) {
      lines.add(rule("new", NEW));
    }
    addText(entry, lines);
    if (entry.equals(lastOwn) && !entry.isPending()) {
      lines.add(new AttributedString(" ".repeat(INDENT) + state(entry), QUIET));
    }
    return lines;
  }

  private void addText(Entry entry, List<AttributedString> lines) {
    String name = Cells.fit(model.names.of(entry.author()), 24).stripTrailing();
    String remark = entry.remark().isEmpty() ? "" : " (" + entry.remark() + ")";
    // Reserve the width of the name in the first line.
    String first = "\u00a0".repeat(Cells.width(name) + 1);
    List<String> text = Cells.wrap(first + ' ' + text(entry) + remark, width - INDENT);
    AttributedStringBuilder line = new AttributedStringBuilder();
    line.append(TIME.format(entry.time(zone)), QUIET).append(' ');
    boolean own = entry.author().equals(model.self);
    line.append(name, own ? AttributedStyle.BOLD.faint() : AttributedStyle.BOLD).append(':');
    line.append(text.get(0).substring(Math.min(first.length(), text.get(0).length())));
    lines.add(line.toAttributedString());
    text.stream()
        .skip(1)
        .forEach(rest -> lines.add(new AttributedString(" ".repeat(INDENT) + rest)));
  }

  private String text(Entry entry) {
    if (entry.file() == null) {
      return entry.text();
    }
    int number = chat.fileNumber(entry);
    String label = entry.file().label() + (number == 0 ? "" : "  /save " + number);
    return entry.text().isEmpty() ? label : entry.text() + ' ' + label;
  }

  /** The delivery status of the user's last message. */
  private String state(Entry entry) {
    if (chat.peerRead != null && chat.peerRead.position() >= entry.hlc()) {
      // The time of a position says only when the message at that position was read.
      return chat.peerRead.position() == entry.hlc()
          ? "Read " + TIME.format(Entry.time(chat.peerRead.ts(), zone))
          : "Read";
    }
    long others =
        model.equalSince.stream().filter(since -> since > Hlc.physicalMs(entry.hlc())).count();
    return others == 0 ? "Sent" : "On " + (others + 1) + " nodes";
  }

  private AttributedString rule(String text, AttributedStyle style) {
    int left = Math.max(0, (width - Cells.width(text) - 2) / 2);
    String line = "─".repeat(left) + ' ' + text + ' ' + "─".repeat(left);
    return new AttributedString(Cells.fit(line, width), style);
  }

  private LocalDate day(Entry entry) {
    return entry.time(zone).toLocalDate();
  }
}
