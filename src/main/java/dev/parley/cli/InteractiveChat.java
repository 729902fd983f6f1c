package dev.parley.cli;

import dev.parley.cli.screen.ChatFiles;
import dev.parley.cli.screen.ChatWindow;
import dev.parley.client.ClientOptions;
import dev.parley.client.e2ee.DeviceStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Starts the interactive chat, in full-screen mode or in line mode. */
final class InteractiveChat {

  @Option(
      names = "--keep-unread",
      description = {
        "Don't mark messages as read. Then others don't learn what you have read,",
        "and your other devices don't either."
      })
  private boolean keepUnread;

  @Option(
      names = "--plain",
      description = "Print line after line, for screen readers, instead of filling the screen.")
  private boolean plain;

  @Option(names = "--quiet", description = "Don't ring the bell for new messages.")
  private boolean quiet;

  /** Runs until the user leaves; returns the exit code. */
  int run(CommandSpec command, ClientOptions options, UserKeyFile keyFile)
      throws InterruptedException, IOException {
    DeviceStore store = keyFile.deviceStore(options.key());
    Optional<org.jline.terminal.Terminal> terminal =
        plain ? Optional.empty() : LineEditor.terminal();
    if (terminal.isPresent()) {
      ChatFiles files =
          new ChatFiles(
              keyFile.history(options.key()), keyFile.blocked(options.key()), Path.of(""));
      try (org.jline.terminal.Terminal screen = terminal.get();
          BlockingClient link = BlockingClient.open(options, store)) {
        return new ChatWindow(screen, link.encrypted(), files, !keepUnread, !quiet).run();
      }
    }
    try (BlockingClient link = BlockingClient.open(options, store);
        ChatScreen screen = ChatScreen.of(command, ChatSession.NAMES)) {
      return new ChatSession(link, screen, !keepUnread).call();
    }
  }
}
