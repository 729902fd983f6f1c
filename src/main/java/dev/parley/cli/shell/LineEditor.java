package dev.parley.cli.shell;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jline.keymap.KeyMap;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.Widget;
import org.jline.reader.impl.completer.StringsCompleter;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/// A terminal with an input line below the messages. Its history isn't stored, for privacy.
final class LineEditor implements LineConsole {

  private static final String PROMPT = "> ";
  private static final long CLOSING_MILLIS = 1_000;

  private final org.jline.terminal.Terminal terminal;
  private final LineReader reader;
  private final boolean splitsPaste;
  private volatile @Nullable Thread thread;
  private volatile boolean closed;

  private LineEditor(
      org.jline.terminal.Terminal terminal, List<String> commands, boolean splitsPaste) {
    this.terminal = terminal;
    this.splitsPaste = splitsPaste;
    if (terminal.getColumns() == 0) {
      // Assumes 80 × 24 if the size is unknown, since JLine would otherwise show only dots.
      terminal.setSize(Size.of(80, 24));
    }
    this.reader =
        LineReaderBuilder.builder()
            .terminal(terminal)
            .completer(new StringsCompleter(commands))
            // Send what was typed: without expanding !history and \escapes.
            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
            .option(LineReader.Option.HISTORY_IGNORE_SPACE, false)
            .option(LineReader.Option.HISTORY_TIMESTAMPED, false)
            .build();
    handleCtrlC();
  }

  /// Handles Ctrl-C as a key, since a signal would interrupt reading and lose the next input.
  private void handleCtrlC() {
    Attributes attributes = terminal.getAttributes();
    attributes.setControlChar(Attributes.ControlChar.VINTR, 0);
    terminal.setAttributes(attributes);
    Widget interrupt = this::interrupted;
    requireNonNull(reader.getKeyMaps().get(LineReader.MAIN)).bind(interrupt, KeyMap.ctrl('C'));
  }

  private boolean interrupted() {
    if (reader.getBuffer().length() == 0) {
      eraseEmptyPrompt();
      throw new UserInterruptException("");
    }
    return reader.getBuffer().clear();
  }

  /// Removes the empty prompt at the end.
  private void eraseEmptyPrompt() {
    reader.option(LineReader.Option.ERASE_LINE_ON_FINISH, reader.getBuffer().length() == 0);
  }

  /// A line editor on the terminal of this process, if it supports editing.
  static Optional<LineConsole> open(List<String> commands, boolean splitsPaste) {
    return terminal().map(terminal -> new LineEditor(terminal, commands, splitsPaste));
  }

  /// Opens the terminal of this process, if it supports cursor movement.
  private static Optional<org.jline.terminal.Terminal> terminal() {
    String type = System.getenv("TERM");
    if (System.console() == null || type == null || type.equals("dumb")) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          TerminalBuilder.builder()
              .system(true)
              .exec(true)
              .jni(false)
              .ffm(false)
              .dumb(false)
              .encoding(charset())
              .build());
    } catch (IOException | IllegalStateException _) {
      return Optional.empty();
    }
  }

  /// UTF-8, unless the locale has another encoding: most terminals use it even without a locale.
  private static Charset charset() {
    Charset console = requireNonNull(System.console()).charset();
    return console.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : console;
  }

  @Override
  public void read(Consumer<Input> inputs) {
    Thread typing = new Thread(() -> readLines(inputs), "typing");
    typing.setDaemon(true);
    thread = typing;
    typing.start();
  }

  private void readLines(Consumer<Input> inputs) {
    while (!closed) {
      try {
        reader.option(LineReader.Option.ERASE_LINE_ON_FINISH, false);
        String text = reader.readLine(PROMPT);
        (splitsPaste ? text.lines() : Stream.of(text)).map(Input.Typed::new).forEach(inputs);
      } catch (UserInterruptException _) {
        if (!closed) {
          inputs.accept(new Input.Interrupted());
        }
      } catch (EndOfFileException _) {
        inputs.accept(new Input.Ended());
        return;
      }
    }
  }

  @Override
  public void show(String line) {
    reader.printAbove(line);
  }

  @Override
  public boolean isInteractive() {
    return true;
  }

  @Override
  public void close() {
    closed = true;
    Thread typing = thread;
    try {
      if (typing != null && typing != Thread.currentThread()) {
        eraseEmptyPrompt();
        typing.interrupt();
        typing.join(CLOSING_MILLIS);
      }
      terminal.close();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException _) {
      // The terminal was closed.
    }
  }
}
