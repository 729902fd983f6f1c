package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;
import dev.parley.cli.chat.screen.Choice.Line;
import dev.parley.cli.chat.screen.ScreenModel.Mode;
import dev.parley.cli.chat.text.Notices;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatModel;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Incremental search: finds conversations and colleagues by name, and messages by words, as the
 * user types.
 */
final class Finder {

  private static final int MAX_FOUND = 200;

  private final ScreenModel model;
  private final ChatClient client;

  private CheckedSearch checked;
  private boolean searching;

  Finder(ScreenModel model, ChatClient client) {
    this.model = model;
    this.client = client;
  }

  void ask(Mode mode) {
    model.mode = mode;
    checked = new CheckedSearch(client);
    model.question.replace("");
    update();
    if (mode == Mode.JUMP) {
      model.colleagues.load(this::addColleagues);
    }
  }

  void close() {
    model.mode = Mode.WRITE;
    model.question.replace("");
    model.choice = Choice.NONE;
  }

  /** Repeats the search after the input has changed. */
  void update() {
    if (model.mode == Mode.JUMP) {
      model.choice = new Choice(chats(words().toLowerCase(Locale.ROOT)), 0);
    } else {
      search();
    }
  }

  private String words() {
    return model.question.text().strip();
  }

  /** The matching conversations, and then the matching colleagues who have none. */
  private List<Line> chats(String words) {
    List<Chat> all = model.chats.sorted();
    Set<Recipient> known = all.stream().map(Chat::recipient).collect(Collectors.toSet());
    return Stream.concat(
            all.stream()
                .filter(chat -> contains(model.names.of(chat) + ' ' + chat.recipient(), words))
                .map(chat -> new Line(chat, null, null)),
            model
                .colleagues
                .containing(words)
                .filter(person -> !known.contains(new Recipient.Peer(person.address())))
                .map(person -> new Line(null, null, person)))
        .limit(MAX_FOUND)
        .toList();
  }

  /** Keeps the cursor where it is: colleagues come after the lines that the user has seen. */
  private void addColleagues() {
    if (model.mode == Mode.JUMP) {
      int chosen = model.choice.chosen();
      update();
      model.choice = model.choice.move(chosen);
    }
  }

  /** Searches the local history, with at most one search running at a time. */
  private void search() {
    String words = words();
    SearchQuery query;
    try {
      query = SearchQuery.parse(words, model);
    } catch (Malformed e) {
      model.choice = Choice.NONE;
      model.notice = e.getMessage();
      return;
    }
    if (query.isEmpty() || searching) {
      model.choice = query.isEmpty() ? Choice.NONE : model.choice;
      return;
    }
    searching = true;
    MessageFilter filter = MessageFilter.latest(MAX_FOUND);
    model.core.use(
        model.core.connection() == ChatModel.Connection.LIVE
            ? checked.search(query.words(), query.chat(), query.author(), filter)
            : client.search(query.words(), query.chat(), query.author(), filter),
        page -> found(words, page.messages()),
        failure -> {
          searching = false;
          model.notice = Notices.of(failure);
        });
  }

  private void found(String words, List<ChatMessage> found) {
    searching = false;
    if (model.mode != Mode.SEARCH) {
      return;
    }
    model.choice =
        new Choice(
            found.stream().map(one -> new Line(model.chats.with(one.chat()), one, null)).toList(),
            0);
    if (!words.equals(words())) {
      search();
    }
  }

  private static boolean contains(String text, String words) {
    return text.toLowerCase(Locale.ROOT).contains(words);
  }

  /** Opens the selected result. */
  void take() {
    if (model.choice.lines().isEmpty()) {
      return;
    }
    Line line = model.choice.lines().get(model.choice.chosen());
    close();
    model.page = List.of();
    Chat chat =
        line.chat() != null
            ? line.chat()
            : model.chats.with(new Recipient.Peer(line.colleague().address()));
    model.open(chat, line.message());
  }
}
