package dev.parley.cli.shell;

import static java.util.Objects.requireNonNull;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Standard output that throws when writing fails. `System.out` ignores failures, so a command
/// could print half a key on a full disk and succeed.
public final class StandardOutput extends OutputStream {

  public static final class Broken extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean isClosedPipe;

    private Broken(IOException cause, boolean isClosedPipe) {
      super("cannot write to standard output: " + cause.getMessage(), cause);
      this.isClosedPipe = isClosedPipe;
    }

    public @Nullable String reason() {
      return requireNonNull(getCause()).getMessage();
    }

    /// Whether the reader has closed the pipe, as `head` does.
    boolean isClosedPipe() {
      return isClosedPipe;
    }
  }

  private final FileOutputStream out;
  private final Consumer<Broken> onFailure;

  private StandardOutput(FileOutputStream out, Consumer<Broken> onFailure) {
    this.out = out;
    this.onFailure = onFailure;
  }

  /// The output of this process, to be opened by the main thread. A failed write throws [Broken] in
  /// that thread. In any other one it ends the process, since nobody reads the output.
  public static PrintWriter ofProcess(Charset charset) {
    Thread main = Thread.currentThread();
    return writer(
        new FileOutputStream(FileDescriptor.out),
        charset,
        broken -> {
          if (Thread.currentThread() != main) {
            System.exit(FailureHandler.outputFailed(broken));
          }
        });
  }

  /// A writer that calls `onFailure` when a write fails, and then throws.
  public static PrintWriter writer(
      FileOutputStream out, Charset charset, Consumer<Broken> onFailure) {
    return new PrintWriter(
        new OutputStreamWriter(new StandardOutput(out, onFailure), charset), true);
  }

  @Override
  public void write(int b) {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    try {
      out.write(bytes, offset, length);
    } catch (IOException e) {
      Broken broken = new Broken(e, !isSeekable());
      onFailure.accept(broken);
      throw broken;
    }
  }

  /// Pipes, sockets and terminals cannot seek, and a write to them fails when the reader has gone.
  private boolean isSeekable() {
    try {
      out.getChannel().position();
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
