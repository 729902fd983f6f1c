package dev.parley.cli.shell;

import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/// The user interface of interactive chats: lines of input, lines of output.
public interface LineConsole extends AutoCloseable {

  /// The exit code after Ctrl-C.
  int INTERRUPTED = 130;

  /// An input event, from a keyboard or a file.
  sealed interface Input {

    record Typed(String line) implements Input {}

    /// A line that is too long for a message; it is discarded.
    record TooLong() implements Input {}

    /// Ctrl-D on an empty line, or the end of standard input.
    record Ended() implements Input {}

    /// Ctrl-C on an empty line.
    record Interrupted() implements Input {}
  }

  /// Starts to read in its own thread, which calls `inputs`.
  void read(Consumer<Input> inputs);

  /// Passes each typed line to `lines`, until `/quit`, the end of the input or Ctrl-C.
  ///
  /// @return the exit code of the command
  default int processLines(Consumer<String> lines) throws InterruptedException {
    CompletableFuture<Integer> end = new CompletableFuture<>();
    read(input -> {
      if (end.isDone()) {
        return;
      }
      try {
        switch (input) {
          case Input.Typed(String line) when !line.strip().equals("/quit") ->
              lines.accept(line.strip());
          case Input.TooLong _ -> show("!! not sent: the line is too long for a message");
          case Input.Interrupted _ -> end.complete(INTERRUPTED);
          case Input.Typed _, Input.Ended _ -> end.complete(0);
        }
      } catch (RuntimeException e) {
        end.completeExceptionally(e);
      }
    });
    try {
      return end.get();
    } catch (ExecutionException e) {
      throw (RuntimeException) e.getCause();
    }
  }

  /// Shows a line above the one that is being typed.
  void show(String line);

  /// A line editor on a terminal, otherwise plain input and output.
  ///
  /// @param commands commands that Tab completes
  static LineConsole of(Command command, List<String> commands) {
    return LineEditor.open(commands, true)
        .orElseGet(() -> new Plain(command.terminal(), command.out()));
  }

  /// Like [#of], but a pasted text of several lines is one input.
  static LineConsole multiline(Command command, List<String> commands) {
    return LineEditor.open(commands, false)
        .orElseGet(() -> new Plain(command.terminal(), command.out()));
  }

  boolean isInteractive();

  @Override
  void close();

  /// Plain lines of input and output, for scripts and simple terminals.
  final class Plain implements LineConsole {

    private final Terminal terminal;
    private final PrintWriter out;

    public Plain(Terminal terminal, PrintWriter out) {
      this.terminal = terminal;
      this.out = out;
    }

    @Override
    public void read(Consumer<Input> inputs) {
      Thread reader = new Thread(() -> readLines(inputs), "typing");
      reader.setDaemon(true);
      reader.start();
    }

    private void readLines(Consumer<Input> inputs) {
      Input input;
      do {
        input = next();
        inputs.accept(input);
      } while (!(input instanceof Input.Ended));
    }

    private Input next() {
      try {
        String line = terminal.readLine();
        return line == null ? new Input.Ended() : new Input.Typed(line);
      } catch (Failure tooLong) {
        terminal.skipLine();
        return new Input.TooLong();
      } catch (RuntimeException unreadable) {
        return new Input.Ended();
      }
    }

    @Override
    public void show(String line) {
      out.println(line);
      out.flush();
    }

    @Override
    public boolean isInteractive() {
      return false;
    }

    @Override
    public void close() {
      out.flush();
    }
  }
}
