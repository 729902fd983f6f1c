package dev.parley.cli.chat.screen;

import dev.parley.client.chat.Chat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Tab completion of commands and names. Each further Tab selects the next match. */
final class Completion {

  private final ScreenModel model;
  private List<String> found = List.of();
  private int next;
  private int start;

  Completion(ScreenModel model) {
    this.model = model;
  }

  /** Clears the matches, so that the next Tab searches again. */
  void reset() {
    found = List.of();
  }

  void complete() {
    InputLine input = model.input();
    if (found.isEmpty()) {
      String before = input.beforeCursor();
      start = before.lastIndexOf(' ') + 1;
      String begin = before.substring(start).toLowerCase(Locale.ROOT);
      found = begin.isEmpty() ? List.of() : find(begin, start == 0);
      next = 0;
    }
    if (!found.isEmpty()) {
      input.deleteFrom(start);
      input.insert(found.get(next++ % found.size()) + ' ');
    }
  }

  private List<String> find(String begin, boolean isFirst) {
    Chat open = model.chats.open();
    Stream<String> commands = isFirst ? Commands.NAMES.stream() : Stream.empty();
    Stream<String> members =
        open == null ? Stream.empty() : open.members().keySet().stream().map(model.names::of);
    Stream<String> chats = model.chats.sorted().stream().map(model.names::of);
    return Stream.of(commands, members, chats)
        .flatMap(names -> names)
        .filter(name -> name.toLowerCase(Locale.ROOT).startsWith(begin))
        .distinct()
        .toList();
  }
}
