package dev.parley.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.Charset;

/**
 * Standard output that throws when writing fails. {@code System.out} ignores failures, so a command
 * could print half a key on a full disk and succeed.
 *
 * <p>A failed write throws {@link Broken} in the main thread, and ends the process in any other
 * one, since nobody reads the output any more.
 */
final class StandardOutput extends OutputStream {

  /** Writing to standard output has failed. */
  static final class Broken extends RuntimeException {

    private static final long serialVersionUID = 1;

    private Broken(IOException cause) {
      super("cannot write to standard output: " + cause.getMessage(), cause);
    }

    String reason() {
      return getCause().getMessage();
    }

    /** Whether the reader has closed the pipe, as {@code head} does. */
    boolean isClosedPipe() {
      return String.valueOf(reason()).contains("Broken pipe");
    }
  }

  private final OutputStream out;
  private final Thread main = Thread.currentThread();

  private StandardOutput(OutputStream out) {
    this.out = out;
  }

  /** To be called by the main thread. */
  static PrintWriter writer(Charset charset) {
    return writer(new FileOutputStream(FileDescriptor.out), charset);
  }

  static PrintWriter writer(OutputStream out, Charset charset) {
    return new PrintWriter(new OutputStreamWriter(new StandardOutput(out), charset), true);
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
      Broken broken = new Broken(e);
      if (Thread.currentThread() != main) {
        System.exit(Main.outputFailed(broken));
      }
      throw broken;
    }
  }
}
