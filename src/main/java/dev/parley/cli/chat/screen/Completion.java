package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.interactive.SlashCommand;
import dev.parley.cli.chat.text.EmojiNames;
import dev.parley.cli.chat.text.TypedText;
import dev.parley.client.chat.Chat;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tab completion of commands, names, mentions and reactions. Each further Tab selects the next
 * match.
 */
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
      start = Math.max(before.lastIndexOf(' '), before.lastIndexOf('\n')) + 1;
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
    Stream<String> commands = isFirst ? SlashCommand.NAMES.stream() : Stream.empty();
    Stream<String> members =
        open == null ? Stream.empty() : open.members().keySet().stream().map(model.names::of);
    Stream<String> chats = model.chats.sorted().stream().map(model.names::of);
    Stream<String> mentions = open == null ? Stream.empty() : mentions(open);
    Stream<String> reactions =
        model.input().text().startsWith("/react ") ? EmojiNames.NAMES.stream() : Stream.empty();
    return Stream.of(commands, mentions, reactions, members, chats)
        .flatMap(names -> names)
        .filter(name -> name.toLowerCase(Locale.ROOT).startsWith(begin))
        .distinct()
        .toList();
  }

  private Stream<String> mentions(Chat chat) {
    Map<Address, Role> members = model.mentionable(chat);
    Stream<String> others =
        members.keySet().stream()
            .filter(member -> !member.equals(model.self))
            .map(member -> TypedText.label(member, model.names.withoutNickname(member)))
            .sorted(String.CASE_INSENSITIVE_ORDER);
    boolean isAdmin = members.get(model.self) == Role.ADMIN;
    return Stream.concat(others, isAdmin ? Stream.of(TypedText.ALL) : Stream.empty())
        .map(name -> '@' + name);
  }
}
