package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.interactive.Commands;
import dev.parley.cli.chat.screen.Key.Press;
import dev.parley.cli.chat.screen.ScreenModel.Mode;
import dev.parley.cli.shell.LineConsole;
import dev.parley.client.chat.Chat;
import java.util.List;
import java.util.Optional;

/** Handles key presses. */
final class KeyActions {

  private final ScreenModel model;
  private final Commands commands;
  private final Finder finder;
  private final Completion completion;
  private final MessageChooser chooser;

  KeyActions(ScreenModel model, Commands commands, Finder finder) {
    this.model = model;
    this.commands = commands;
    this.finder = finder;
    this.completion = new Completion(model);
    this.chooser = new MessageChooser(model);
  }

  /** Handles a key; returns the exit code if it ends the program. */
  Optional<Integer> press(Press press, ScreenView view) {
    model.notice = "";
    if (press.key() != Key.COMPLETE) {
      completion.reset();
    }
    boolean isHandled = chooser.press(press);
    Optional<Integer> end = isHandled ? Optional.empty() : end(press.key());
    if (!isHandled && end.isEmpty() && !choose(press) && !edit(press, model.input())) {
      move(press, view);
    }
    Chat open = model.chats.open();
    if (open != null && press.key() == Key.TYPED && isWritingMessage()) {
      model.core.typists().typed(open);
    }
    if (open != null && open.unread() > 0 && model.isReading(open)) {
      model.core.markAllRead(open);
    }
    return end;
  }

  private boolean isWritingMessage() {
    return model.mode == Mode.WRITE && !model.input().text().startsWith("/");
  }

  private Optional<Integer> end(Key key) {
    InputLine input = model.input();
    if (key == Key.CLEAR_OR_LEAVE && model.mode == Mode.WRITE && input.isEmpty()) {
      return Optional.of(LineConsole.INTERRUPTED);
    } else if (key == Key.LEAVE_IF_EMPTY && input.isEmpty()) {
      return Optional.of(0);
    } else if (key == Key.SEND && model.mode == Mode.WRITE) {
      model.page = List.of();
      model.pageTop = 0;
      return commands.run(input.take()) ? Optional.empty() : Optional.of(0);
    }
    return Optional.empty();
  }

  /** Handles a key in search or jump mode; false if it was not handled. */
  private boolean choose(Press press) {
    if (model.mode == Mode.WRITE) {
      return false;
    }
    switch (press.key()) {
      case UP -> model.choice = model.choice.move(-1);
      case DOWN -> model.choice = model.choice.move(1);
      case SEND -> finder.take();
      case BACK, CLEAR_OR_LEAVE -> finder.close();
      default -> {
        if (!edit(press, model.question)) {
          return false;
        }
        finder.update();
      }
    }
    return true;
  }

  private boolean edit(Press press, InputLine input) {
    switch (press.key()) {
      case TYPED, PASTED -> {
        if (!input.insert(press.text())) {
          model.notice = "The text is too long for a message.";
        }
      }
      case NEW_LINE -> input.insert("\n");
      case COMPLETE -> completion.complete();
      case BACKSPACE -> input.backspace();
      case DELETE -> input.delete();
      case DELETE_WORD -> input.deleteWord();
      case DELETE_TO_START -> input.deleteToStart();
      case LEFT -> input.left();
      case RIGHT -> input.right();
      case WORD_LEFT -> input.wordLeft();
      case WORD_RIGHT -> input.wordRight();
      case HOME -> input.home();
      case END -> input.end();
      case CLEAR_OR_LEAVE -> input.replace("");
      default -> {
        return false;
      }
    }
    return true;
  }

  private void move(Press press, ScreenView view) {
    switch (press.key()) {
      case NEXT_UNREAD ->
          open(model.chats.nextUnread(), "No other conversation has unread messages.");
      case CHAT_ABOVE -> open(model.chats.neighbour(-1), "");
      case CHAT_BELOW -> open(model.chats.neighbour(1), "");
      case NUMBERED -> open(model.chats.numbered(Integer.parseInt(press.text())), "");
      case JUMP -> finder.ask(Mode.JUMP);
      case SEARCH -> finder.ask(Mode.SEARCH);
      case PAGE_UP -> scroll(view, view.historyHeight() - 1);
      case PAGE_DOWN -> scroll(view, 1 - view.historyHeight());
      case BACK -> model.page = List.of();
      case UP -> recall();
      default -> {}
    }
  }

  private void open(Optional<Chat> chat, String otherwise) {
    chat.ifPresentOrElse(
        it -> {
          model.page = List.of();
          finder.close();
          model.open(it);
        },
        () -> model.notice = otherwise);
  }

  private void scroll(ScreenView view, int lines) {
    if (!model.page.isEmpty()) {
      model.pageTop = Math.max(0, Math.min(model.pageTop - lines, model.page.size()));
      return;
    }
    Chat open = model.chats.open();
    if (open != null && view.history(open).scroll(lines, view.historyHeight())) {
      model.core.loadEarlier(open);
    }
  }

  /** Puts the text of the user's last message into the input line. */
  private void recall() {
    Chat open = model.chats.open();
    if (open != null && model.pane(open).input.isEmpty()) {
      open.lastOwn(model.self).ifPresent(last -> model.pane(open).input.replace(last.text()));
    }
  }
}
