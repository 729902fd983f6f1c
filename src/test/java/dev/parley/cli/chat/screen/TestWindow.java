package dev.parley.cli.chat.screen;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.shell.LineConsole;
import dev.parley.client.chat.ChatClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.LineDisciplineTerminal;

/** The full-screen chat on a terminal in memory. */
final class TestWindow {

  final ByteArrayOutputStream screen = new ByteArrayOutputStream();
  final LineDisciplineTerminal terminal;

  private final CompletableFuture<Integer> exitCode;

  TestWindow(ChatClient client, Path downloads) throws IOException {
    terminal = new LineDisciplineTerminal("test", "xterm", screen, StandardCharsets.UTF_8);
    terminal.setSize(new Size(100, 24));
    exitCode = CompletableFuture.supplyAsync(() -> run(client, downloads));
  }

  private int run(ChatClient client, Path downloads) {
    try (Terminal opened = terminal) {
      return new ChatWindow(opened, client, downloads, true, true).run();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  void type(String text) throws IOException {
    terminal.processInputBytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Waits for a text, and returns the screen with it. All keys have been handled by then. */
  String sees(String text) {
    AtomicInteger asked = new AtomicInteger(askForRedraw());
    AtomicReference<String> seen = new AtomicReference<>("");
    await()
        .untilAsserted(
            () -> {
              String all = screen.toString(StandardCharsets.UTF_8);
              int cleared = all.lastIndexOf("\u001b[2J");
              if (cleared >= asked.get()) {
                seen.set(all.substring(cleared).replaceAll("\u001b\\[[0-9;?]*[A-Za-z]", ""));
                if (!seen.get().contains(text)) {
                  asked.set(askForRedraw());
                }
              }
              assertThat(seen.get()).contains(text);
            });
    return seen.get();
  }

  /** Otherwise only what has changed is drawn. Returns the length of the output so far. */
  private int askForRedraw() {
    int length = screen.toString(StandardCharsets.UTF_8).length();
    try {
      type("\f");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return length;
  }

  void close() throws Exception {
    type("\u0003\u0003");
    assertThat(await(exitCode)).isEqualTo(LineConsole.INTERRUPTED);
  }
}
