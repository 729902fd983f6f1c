package dev.parley.cli.chat;

import dev.parley.cli.chat.interactive.LineChat;
import dev.parley.cli.chat.interactive.SlashCommand;
import dev.parley.cli.chat.screen.ChatWindow;
import dev.parley.cli.chat.text.DeviceLines;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.LineConsole;
import dev.parley.cli.shell.LineEditor;
import dev.parley.client.ClientOptions;
import dev.parley.client.store.ChatStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Starts the interactive chat, in full-screen mode or in line mode. */
final class InteractiveChat {

  private final Command command;
  private final Argument<Boolean> keepUnread;
  private final Argument<Boolean> plain;
  private final Argument<Boolean> quiet;

  InteractiveChat(Command command) {
    this.command = command;
    keepUnread =
        command.flag(
            "--keep-unread",
            "Don't mark messages as read. Then others don't learn what you have read,",
            "and your other devices don't either. It also turns off \"is typing\".");
    plain =
        command.flag(
            "--plain", "Print line after line, for screen readers, instead of filling the screen.");
    quiet = command.flag("--quiet", "Don't ring the bell for new messages.");
  }

  /** Scripts and bots are not listed: each run may have new files, and would add a device. */
  private static void listDevice(BlockingClient link) {
    link.await(link.chat().devices().listThisDevice(DeviceLines.DEFAULT_NAME).otherwiseEmpty());
  }

  /** Runs until the user leaves; returns the exit code. */
  int run(ClientOptions options, ChatStorage storage) throws InterruptedException, IOException {

    Optional<org.jline.terminal.Terminal> terminal =
        plain.get() ? Optional.empty() : LineEditor.terminal();
    if (terminal.isPresent()) {

      try (org.jline.terminal.Terminal screen = terminal.get();
          BlockingClient link = BlockingClient.open(options, storage)) {
        listDevice(link);
        return new ChatWindow(screen, link.chat(), Path.of(""), !keepUnread.get(), !quiet.get())
            .run();
      }
    }
    try (BlockingClient link = BlockingClient.open(options, storage);
        LineConsole screen = LineConsole.of(command, SlashCommand.NAMES)) {
      listDevice(link);
      return new LineChat(screen, link.chat(), Path.of(""), !keepUnread.get()).run();
    }
  }
}
