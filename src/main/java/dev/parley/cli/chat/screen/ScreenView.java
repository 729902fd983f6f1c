package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.screen.ScreenModel.Mode;
import dev.parley.cli.chat.text.FetchText;
import dev.parley.cli.chat.text.Notices;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatModel.Connection;
import dev.parley.client.chat.Names;
import dev.parley.client.conversation.ChatTimer;
import dev.parley.client.store.FetchProgress;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/** Draws the model for a given terminal size. */
final class ScreenView {

  /** Below this width, the list of conversations is hidden. */
  private static final int WIDTH_WITH_LIST = 60;

  private static final int SMALLEST_LIST = 20;
  private static final int LARGEST_LIST = 32;
  private static final AttributedStyle QUIET = AttributedStyle.DEFAULT.faint();
  private static final AttributedStyle ALARM = AttributedStyle.BOLD.foreground(AttributedStyle.RED);

  private final ScreenModel model;
  private final int width;
  private final int height;
  private final int listWidth;
  private final ZoneId zone;

  /** The error or status message above the input line. */
  private final List<AttributedString> notice;

  /**
   * All lines of the screen.
   *
   * @param row of the cursor, from 0
   */
  record Picture(List<AttributedString> lines, int row, int column) {}

  ScreenView(ScreenModel model, int width, int height, ZoneId zone) {
    this.model = model;
    this.width = Math.max(10, width);
    this.height = Math.max(4, height);
    this.listWidth =
        width < WIDTH_WITH_LIST
            ? 0
            : Math.max(SMALLEST_LIST, Math.min(LARGEST_LIST, width * 3 / 10));
    this.zone = zone;
    String text = model.notice.isEmpty() ? hint(model) : model.notice;
    this.notice =
        text.isEmpty()
            ? List.of()
            : Cells.wrap(text, this.width).stream()
                .limit(this.height - 3)
                .map(line -> new AttributedString(line, model.notice.isEmpty() ? QUIET : ALARM))
                .toList();
  }

  private static String hint(ScreenModel model) {
    if (model.mode == Mode.SEARCH) {
      return String.join(" ", FetchText.gaps(model.fetch.progress()));
    }
    return model.isChoosing() ? MessageChooser.KEYS : "";
  }

  /** The lines above the notice and the input. */
  private int mainHeight() {
    return height - 2 - notice.size();
  }

  /** The main height without the title line. */
  int historyHeight() {
    return mainHeight() - 1;
  }

  HistoryView history(Chat chat) {
    return new HistoryView(model, chat, mainWidth(), zone);
  }

  private int mainWidth() {
    return listWidth == 0 ? width : width - listWidth - 2;
  }

  Picture draw() {
    List<AttributedString> main = main();
    List<AttributedString> list =
        listWidth == 0 ? List.of() : new ListView(model, listWidth).draw(mainHeight());
    List<AttributedString> lines = new ArrayList<>();
    for (int row = 0; row < mainHeight(); row++) {
      AttributedString right = row < main.size() ? main.get(row) : AttributedString.EMPTY;
      lines.add(listWidth == 0 ? right : beside(list, row, right));
    }
    lines.addAll(notice);
    InputView input = new InputView(model, width);
    lines.add(input.line());
    lines.add(status());
    return new Picture(lines, height - 2, input.cursor());
  }

  private AttributedString beside(List<AttributedString> list, int row, AttributedString right) {
    return new AttributedStringBuilder()
        .append(row < list.size() ? list.get(row) : new AttributedString(" ".repeat(listWidth)))
        .append("│ ", QUIET)
        .append(right)
        .toAttributedString();
  }

  private List<AttributedString> main() {
    List<AttributedString> lines = new ArrayList<>();
    Chat open = model.chats.open();
    if (model.mode != Mode.WRITE) {
      lines.addAll(new ChoiceView(model, mainWidth(), zone).draw(mainHeight()));
    } else if (!model.page.isEmpty()) {
      lines.addAll(page());
    } else if (open == null) {
      welcome().forEach(text -> lines.add(new AttributedString(text)));
    } else {
      lines.add(title(open));
      HistoryView view = history(open);
      view.revealChosen(historyHeight());
      List<AttributedString> history = view.draw(historyHeight());
      if (history.isEmpty()) {
        history = List.of(new AttributedString(nothing(open), QUIET));
      }
      for (int i = history.size(); i < historyHeight(); i++) {
        lines.add(AttributedString.EMPTY);
      }
      lines.addAll(history);
    }
    return lines;
  }

  private List<AttributedString> page() {
    List<AttributedString> lines =
        model.page.stream()
            .flatMap(text -> Cells.wrap(text, mainWidth()).stream())
            .map(AttributedString::new)
            .toList();
    int top = Math.max(0, Math.min(model.pageTop, lines.size() - mainHeight()));
    return lines.subList(top, lines.size());
  }

  private List<String> welcome() {
    List<String> lines = new ArrayList<>(List.of("You are", model.self.toString(), ""));
    String next =
        model.core.connection() == Connection.CONNECTING
            ? ""
            : model.chats.sorted().isEmpty()
                ? "Nobody here yet. Send your address to somebody, or type /to and theirs."
                : "Alt+A opens the next unread conversation, Alt+1 the first. /help lists the keys.";
    lines.addAll(Cells.wrap(next, mainWidth()));
    return lines;
  }

  private String nothing(Chat chat) {
    if (!chat.isLoaded()) {
      return "Loading…";
    }
    String words = model.chats.isBlocked(chat) ? "You have blocked " : "Say hello to ";
    return Cells.fit(words + model.names.of(chat) + '.', mainWidth()).stripTrailing();
  }

  private AttributedString title(Chat chat) {
    String name = model.names.of(chat);
    String about = about(chat);
    int room = mainWidth() - Math.min(Cells.width(about) + 2, mainWidth() / 2);
    String fitted = Cells.width(name) > room ? Cells.fit(name, room) : name;
    return new AttributedStringBuilder()
        .append(fitted, AttributedStyle.BOLD)
        .append(
            Cells.fit("  " + about, mainWidth() - Cells.width(fitted)),
            chat.isEncrypted().orElse(true) ? QUIET : ALARM)
        .toAttributedString();
  }

  private String about(Chat chat) {
    List<String> parts = new ArrayList<>();
    if (chat.recipient() instanceof Recipient.Peer peer) {
      String address = Names.shortened(peer.address().toString());
      if (!address.equals(model.names.of(chat))) {
        parts.add(address);
      }
    } else if (!chat.members().isEmpty()) {
      long admins = chat.members().values().stream().filter(role -> role == Role.ADMIN).count();
      parts.add(chat.members().size() == 1 ? "1 member" : chat.members().size() + " members");
      parts.add(admins == 1 ? "1 admin" : admins + " admins");
    }
    chat.isEncrypted().ifPresent(yes -> parts.add(yes ? "end-to-end encrypted" : "not encrypted"));
    if (chat.hasHistory()) {
      parts.add("history on");
    }
    if (!chat.timer().isZero()) {
      parts.add("timer " + ChatTimer.describe(chat.timer()));
    }
    if (chat.recipient() instanceof Recipient.Peer peer
        && model.chats.settings().verifiedAt(peer.address()).isPresent()) {
      parts.add("verified");
    }
    if (model.isMuted(chat)) {
      parts.add("muted");
    }
    return String.join(", ", parts);
  }

  private AttributedString status() {
    int unread = model.chats.sorted().stream().mapToInt(chat -> chat.unread()).sum();
    String text = model.describeConnection();
    if (unread > 0) {
      text += " " + unread + " unread.";
    }
    return new AttributedString(Cells.fit(text + typing() + fetching(), width), QUIET);
  }

  private String fetching() {
    if (model.core.connection() != Connection.LIVE) {
      return "";
    } else if (model.fetch.failure() != null) {
      return " Not all messages are fetched. " + Cells.visible(Notices.of(model.fetch.failure()));
    }
    FetchProgress now = model.fetch.progress();
    return now.reached() == null ? "" : " " + FetchText.progress(now);
  }

  private String typing() {
    Chat open = model.chats.open();
    List<Address> users = open == null ? List.of() : model.core.typists().in(open);
    return switch (users.size()) {
      case 0 -> "";
      case 1 -> " " + model.names.of(users.get(0)) + " is typing…";
      default -> " " + users.size() + " people are typing…";
    };
  }
}
