package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.interactive.InteractiveModel;
import dev.parley.cli.chat.screen.Pane.ScrollPosition;
import dev.parley.cli.chat.text.ContentText;
import dev.parley.cli.chat.text.PollText;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Names;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.conversation.ChatTimer;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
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
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.ENGLISH);
  private static final DateTimeFormatter DATE_WITH_YEAR =
      DateTimeFormatter.ofPattern("d MMM yyyy HH:mm", Locale.ENGLISH);
  private static final int INDENT = 6;
  private static final AttributedStyle QUIET = AttributedStyle.DEFAULT.faint();
  private static final AttributedStyle NEW =
      AttributedStyle.BOLD.foreground(AttributedStyle.YELLOW);

  private final ScreenModel model;
  private final Chat chat;
  private final Pane pane;
  private final int width;
  private final ZoneId zone;
  private final ChatMessage lastOwn;

  HistoryView(ScreenModel model, Chat chat, int width, ZoneId zone) {
    this.model = model;
    this.chat = chat;
    this.pane = model.pane(chat);
    this.width = width;
    this.zone = zone;
    this.lastOwn = chat.lastOwn(model.self).orElse(null);
  }

  /** Draws at most {@code height} lines, ending at the scroll position. */
  List<AttributedString> draw(int height) {
    if (chat.entries().isEmpty()) {
      List<AttributedString> all = chat.isLoaded() ? updates(0, Long.MAX_VALUE) : List.of();
      return all.subList(Math.max(0, all.size() - height), all.size());
    }
    ScrollPosition from = position();
    ChatMessage entry = from.bottom();
    int hidden = from.hidden();
    List<AttributedString> upwards = new ArrayList<>();
    while (entry != null && upwards.size() < height) {
      List<AttributedString> lines = lines(entry);
      for (int i = lines.size() - 1 - hidden; i >= 0 && upwards.size() < height; i--) {
        upwards.add(lines.get(i));
      }
      hidden = 0;
      entry = above(entry);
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
    if (chat.entries().isEmpty()) {
      return chat.hasEarlier();
    }
    pane.place = move(position(), lines);
    int missing = height - draw(height).size();
    if (missing > 0) {
      pane.place = pane.place == null ? null : move(pane.place, -missing);
    }
    return chat.hasEarlier() && (missing > 0 || draw(2 * height).size() < 2 * height);
  }

  /** The scroll position, at the message as it is now. */
  private ScrollPosition position() {
    if (pane.place == null) {
      return new ScrollPosition(last(), 0);
    }
    ChatMessage bottom = chat.entries().floor(pane.place.bottom());
    if (bottom == null) {
      return new ScrollPosition(chat.entries().first(), 0);
    }
    boolean isSame = bottom.compareTo(pane.place.bottom()) == 0;
    int hidden = isSame ? Math.min(pane.place.hidden(), lines(bottom).size() - 1) : 0;
    return new ScrollPosition(bottom, hidden);
  }

  /** Scrolls to a message that the user has just chosen, unless it is visible. */
  void revealChosen(int height) {
    ChatMessage chosen =
        pane.revealsChosen && pane.chosen != null ? chat.entry(pane.chosen).orElse(null) : null;
    pane.revealsChosen = false;
    if (chosen == null) {
      return;
    }
    ScrollPosition from = position();
    int distance = -from.hidden();
    ChatMessage entry = from.bottom();
    while (entry != null && entry.compareTo(chosen) >= 0 && distance <= 2 * height) {
      distance += lines(entry).size();
      entry = above(entry);
    }
    if (chosen.compareTo(from.bottom()) >= 0 || distance > 2 * height) {
      pane.place = move(new ScrollPosition(chosen, 0), 0);
      scroll(0, height);
    } else if (distance > height) {
      pane.place = move(from, distance - height);
    }
  }

  /** The scroll position {@code lines} lines higher; null for the end. */
  private ScrollPosition move(ScrollPosition from, int lines) {
    ChatMessage entry = from.bottom();
    int hidden = from.hidden() + lines;
    while (hidden < 0) {
      entry = below(entry);
      if (entry == null) {
        return null;
      }
      hidden += lines(entry).size();
    }
    for (int size = lines(entry).size(); hidden >= size; size = lines(entry).size()) {
      ChatMessage above = above(entry);
      if (above == null) {
        return new ScrollPosition(entry, size - 1);
      }
      hidden -= size;
      entry = above;
    }
    return hidden == 0 && entry.equals(last()) ? null : new ScrollPosition(entry, hidden);
  }

  private ChatMessage last() {
    return chat.entries().isEmpty() ? null : chat.entries().last();
  }

  private ChatMessage above(ChatMessage entry) {
    return firstDrawn(chat.entries().headSet(entry, false).descendingSet());
  }

  private ChatMessage below(ChatMessage entry) {
    return firstDrawn(chat.entries().tailSet(entry, false));
  }

  private ChatMessage firstDrawn(Set<ChatMessage> entries) {
    for (ChatMessage entry : entries) {
      if (isDrawn(entry)) {
        return entry;
      }
    }
    return null;
  }

  /** Of undecrypted texts in a row, the last one stands for all. */
  private boolean isDrawn(ChatMessage entry) {
    ChatMessage next = entry.isUndecrypted() ? chat.entries().higher(entry) : null;
    return next == null || !next.isUndecrypted();
  }

  private List<AttributedString> lines(ChatMessage entry) {
    List<AttributedString> lines = new ArrayList<>();
    ChatMessage above = above(entry);
    if (above == null && !chat.hasEarlier()) {
      lines.addAll(updates(0, entry.hlc()));
    }
    if (above == null || !day(above).equals(day(entry))) {
      lines.add(rule(DAY.format(day(entry)), QUIET));
    }
    if (above != null && chat.isFirstNew(entry)) {
      lines.add(rule("new", NEW));
    }
    if (chat.isFirstAfterGap(entry)) {
      lines.add(aside("· " + ContentText.MISSING));
    }
    if (chat.isPinned(entry)) {
      lines.add(aside("» Pinned"));
    }
    if (entry.content() instanceof Content.Text text && text.forwarded()) {
      lines.add(aside("» Forwarded"));
    }
    if (entry.quote() != null && entry.deletedBy() == null) {
      lines.add(aside("» " + ContentText.of(entry.quote(), model.names::of)));
    }
    if (entry.isUndecrypted()) {
      lines.add(aside("· " + undecrypted(entry, above)));
    } else if (entry.content() instanceof Content.Timer timer) {
      lines.add(
          aside(
              "· "
                  + model.names.of(entry.author())
                  + ' '
                  + ChatTimer.describeChange(timer.duration())
                  + '.'));
    } else {
      addText(entry, lines);
      addOptions(entry, lines);
      addReactions(entry, lines);
    }
    if (entry.equals(lastOwn)
        && !entry.isPending()
        && entry.deletedBy() == null
        && !(entry.content() instanceof Content.Timer)) {
      lines.add(new AttributedString(" ".repeat(INDENT) + state(entry), QUIET));
    }
    ChatMessage below = below(entry);
    lines.addAll(updates(entry.hlc(), below == null ? Long.MAX_VALUE : below.hlc()));
    return lines;
  }

  private String undecrypted(ChatMessage last, ChatMessage above) {
    Set<ChatMessage> row =
        above == null
            ? chat.entries().headSet(last, true)
            : chat.entries().subSet(above, false, last, true);
    return ContentText.undecrypted(last, row.size(), above == null && chat.hasEarlier());
  }

  private List<AttributedString> updates(long after, long until) {
    return chat.updates(after, until).stream()
        .map(update -> aside("· " + model.describe(update)))
        .toList();
  }

  /** A line whose mark is left of the indent, where the text of a message cannot imitate it. */
  private AttributedString aside(String text) {
    String line = " ".repeat(INDENT - 2) + Cells.visible(text);
    return new AttributedString(Cells.fit(line, width).stripTrailing(), QUIET);
  }

  /** A long name is cut before the mark of a bot. */
  private static String fitName(String name, int columns) {
    String mark = name.endsWith(Names.BOT) && columns > Names.BOT.length() ? Names.BOT : "";
    String before = name.substring(0, name.length() - mark.length());
    return Cells.fit(before, columns - mark.length()).stripTrailing() + mark;
  }

  private void addText(ChatMessage entry, List<AttributedString> lines) {
    String name = fitName(model.names.of(entry.author()), Math.min(24, width - INDENT - 2));
    // Reserve the width of the name in the first line.
    int reserved = Cells.width(name) + 1;
    List<AttributedString> text = text(entry, new TextView(model, reserved)).lines(width - INDENT);
    boolean isChosen = !entry.isPending() && entry.id().equals(pane.chosen);
    AttributedStyle margin = isChosen ? AttributedStyle.INVERSE : QUIET;
    AttributedStringBuilder line = new AttributedStringBuilder();
    line.append(TIME.format(entry.time().atZone(zone)), margin).append(' ');
    boolean own = entry.author().equals(model.self);
    line.append(name, own ? AttributedStyle.BOLD.faint() : AttributedStyle.BOLD).append(':');
    AttributedString first = text.get(0);
    line.append(first.subSequence(Math.min(reserved, first.length()), first.length()));
    lines.add(line.toAttributedString());
    for (AttributedString rest : text.subList(1, text.size())) {
      lines.add(
          new AttributedStringBuilder()
              .append(" ".repeat(INDENT - 1), margin)
              .append(' ')
              .append(rest)
              .toAttributedString());
    }
  }

  private TextView text(ChatMessage entry, TextView view) {
    if (entry.deletedBy() != null) {
      view.note(ContentText.deleted(entry.author(), entry.deletedBy(), model.names::of));
      return view;
    }
    if (entry.content() instanceof Content.Text text) {
      view.add(text.poll() == null ? text.text() : text.poll().question(), text.markup());
      if (!text.files().isEmpty()) {
        view.append(ContentText.labels(text.files(), InteractiveModel.saveCommand(chat, entry)));
      }
    } else {
      view.add(ContentText.of(entry.content(), ""), Markup.NONE);
    }
    ContentText.notes(entry, time -> nearbyTime(entry, time.atZone(zone))).forEach(view::note);
    return view;
  }

  /** A time, without the day or the year if that is the one of a message. */
  private String nearbyTime(ChatMessage entry, ZonedDateTime time) {
    if (time.getYear() != day(entry).getYear()) {
      return DATE_WITH_YEAR.format(time);
    }
    return (time.toLocalDate().equals(day(entry)) ? TIME : DATE).format(time);
  }

  /** The bar is left of the indent, like the mark of an {@link #aside}. */
  private void addOptions(ChatMessage entry, List<AttributedString> lines) {
    if (entry.poll() == null) {
      return;
    }
    for (String line : PollText.lines(entry.poll(), entry.votes(), model.names::of)) {
      lines.add(
          new AttributedStringBuilder()
              .append(" ".repeat(INDENT - 2) + "│ ", QUIET)
              .append(Cells.fit(Cells.visible(line), width - INDENT).stripTrailing())
              .toAttributedString());
    }
  }

  /** Their mark is left of the indent, like that of an {@link #aside}. */
  private void addReactions(ChatMessage entry, List<AttributedString> lines) {
    for (AttributedString row : ReactionsView.lines(entry.reactions(), width - INDENT)) {
      lines.add(
          new AttributedStringBuilder()
              .append(" ".repeat(INDENT - 2) + "└ ", QUIET)
              .append(row)
              .toAttributedString());
    }
  }

  /** The delivery status of the user's last message. */
  private String state(ChatMessage entry) {
    int copies = model.core.copies(entry);
    return model
        .core
        .receipt(chat, entry)
        .map(read -> ContentText.of(read, time -> TIME.format(time.atZone(zone))))
        .orElse(copies == 1 ? "Sent" : "On " + copies + " nodes");
  }

  private AttributedString rule(String text, AttributedStyle style) {
    int left = Math.max(0, (width - Cells.width(text) - 2) / 2);
    String line = "─".repeat(left) + ' ' + text + ' ' + "─".repeat(left);
    return new AttributedString(Cells.fit(line, width), style);
  }

  private LocalDate day(ChatMessage entry) {
    return entry.time().atZone(zone).toLocalDate();
  }
}
