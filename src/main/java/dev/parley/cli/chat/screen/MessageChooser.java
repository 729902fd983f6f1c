package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;
import dev.parley.cli.chat.interactive.MessageCommands;
import dev.parley.cli.chat.screen.Key.Press;
import dev.parley.cli.chat.text.EmojiNames;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.Reactions.Reactor;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Handles the keys with which the user chooses a message and acts on it. */
final class MessageChooser {

  static final String KEYS =
      "↑↓ choose, r reply, e edit, d delete, f forward, g go to quote, w who reacted, Esc back";

  static final String REACTIONS =
      IntStream.range(0, EmojiNames.QUICK.size())
          .mapToObj(i -> (i + 1) + " " + Cells.visible(EmojiNames.QUICK.get(i)))
          .collect(Collectors.joining("  ", "", "  + other"));

  private final ScreenModel model;
  private final MessageCommands commands;

  MessageChooser(ScreenModel model) {
    this.model = model;
    this.commands = new MessageCommands(model);
  }

  /** Handles a key; false if it has its usual meaning. */
  boolean press(Press press) {
    if (!model.showsMessages()) {
      return false;
    }
    Chat chat = model.chats.open();
    Pane pane = model.pane(chat);
    if (pane.chosen != null && (press.key() == Key.BACK || press.key() == Key.CLEAR_OR_LEAVE)) {
      pane.release();
      return true;
    }
    if (press.key() == Key.CHOOSE && pane.chosen != null && !pane.isChoosing) {
      pane.release();
    } else if (press.key() != Key.CHOOSE && !pane.isChoosing) {
      return false;
    }
    switch (press.key()) {
      case CHOOSE, UP -> move(chat, true);
      case DOWN -> move(chat, false);
      case TYPED -> act(chat, press.text());
      case SEND -> pane.release();
      case PAGE_UP, PAGE_DOWN, NEXT_UNREAD, CHAT_ABOVE, CHAT_BELOW, NUMBERED, JUMP, SEARCH -> {
        pane.release();
        return false;
      }
      default -> {}
    }
    return true;
  }

  private void move(Chat chat, boolean isUp) {
    Pane pane = model.pane(chat);
    ChatMessage from = pane.chosen == null ? null : chat.entry(pane.chosen).orElse(null);
    Set<ChatMessage> ahead;
    if (from != null) {
      ahead =
          isUp
              ? chat.entries().headSet(from, false).descendingSet()
              : chat.entries().tailSet(from, false);
    } else if (pane.place != null) {
      ahead = chat.entries().headSet(pane.place.bottom(), true).descendingSet();
    } else {
      ahead = chat.entries().descendingSet();
    }
    Optional<ChatMessage> next = ahead.stream().filter(MessageChooser::isChoosable).findFirst();
    if (next.isPresent()) {
      pane.choose(next.get());
    } else if (isUp && chat.hasEarlier()) {
      model.core.loadEarlier(chat);
    } else if (from == null) {
      pane.release();
      model.notice = "There is no message to choose.";
    }
  }

  private static boolean isChoosable(ChatMessage entry) {
    return !entry.isPending()
        && !(entry.content() instanceof Content.Timer)
        && !entry.isUndecrypted();
  }

  private void act(Chat chat, String key) {
    Pane pane = model.pane(chat);
    ChatMessage entry =
        chat.entry(pane.chosen).orElseThrow(() -> new Malformed("this message is gone"));
    int number = key.charAt(0) - '1';
    if (number >= 0 && number < EmojiNames.QUICK.size()) {
      commands.react(EmojiNames.QUICK.get(number));
      pane.release();
      return;
    }
    switch (key) {
      case "+" -> pane.prepare(entry, "/react ");
      case "r" -> pane.prepare(entry, "/reply " + pane.input.take());
      case "e" -> commands.edit("");
      case "d" -> commands.delete();
      case "f" -> pane.prepare(entry, "/forward ");
      case "p" -> pane.prepare(entry, chat.isPinned(entry) ? "/group unpin" : "/group pin");
      case "g" -> goToQuote(chat, entry);
      case "w" -> showReactors(entry);
      default -> {}
    }
  }

  private void goToQuote(Chat chat, ChatMessage reply) {
    if (reply.quote() == null) {
      throw new Malformed("this message is not a reply");
    }
    Pane pane = model.pane(chat);
    model.core.loadUntil(
        chat,
        reply.quote().id(),
        found -> {
          // The user may have gone on while earlier messages were loaded.
          if (pane.isChoosing && reply.id().equals(pane.chosen)) {
            found
                .filter(MessageChooser::isChoosable)
                .ifPresentOrElse(
                    pane::choose, () -> model.notice = "The original message was not found.");
          }
        });
  }

  private void showReactors(ChatMessage entry) {
    List<String> lines = new ArrayList<>();
    List<List<Address>> voters = entry.votes().byOption();
    for (int i = 0; i < voters.size(); i++) {
      for (Address voter : voters.get(i)) {
        lines.add((i + 1) + ".  " + model.names.of(voter));
      }
    }
    for (Reactor one : entry.reactions().reactors()) {
      lines.add(one.emoji() + "  " + model.names.of(one.user()));
    }
    if (lines.isEmpty()) {
      throw new Malformed("nobody has reacted to this message");
    }
    model.pageTop = 0;
    model.page = lines;
  }
}
