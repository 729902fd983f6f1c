package dev.parley.cli.shell;

import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Throttles progress output to a line every few seconds, so short tasks print none. Not
/// thread-safe.
public final class Progress {

  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final Consumer<String> lines;
  private long shownAt = System.nanoTime();

  public Progress(PrintWriter err) {
    this(line -> {
      err.println(line);
      err.flush();
    });
  }

  public Progress(Consumer<String> lines) {
    this.lines = lines;
  }

  /// Prints the text, unless one was printed recently.
  public void show(Supplier<String> text) {
    long now = System.nanoTime();
    if (now - shownAt >= INTERVAL_NANOS) {
      shownAt = now;
      lines.accept(text.get());
    }
  }
}
