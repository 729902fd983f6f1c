package dev.parley.node.export;

import dev.parley.base.MalformedException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads lines into a buffer of a fixed size. */
final class LineReader {

  /**
   * The maximum line length. The largest record needs 470 KiB if each text byte has a six-byte JSON
   * escape.
   */
  static final int MAX_LINE_BYTES = 512 * 1024;

  private final InputStream in;
  private final byte[] buffer = new byte[MAX_LINE_BYTES + 1];
  private int start;
  private int end;
  private long number;

  /** Whether the input is in the middle of a line that was too long. */
  private boolean skipping;

  LineReader(InputStream in) {
    this.in = in;
  }

  /** The number of the last line, counted from 1. */
  long number() {
    return number;
  }

  /**
   * The next line without its line feed; null at the end.
   *
   * @throws MalformedException if it is too long; the next call reads the line after it
   */
  byte @Nullable [] next() throws IOException {
    int searched = 0;
    while (true) {
      int feed = start + searched;
      while (feed < end && buffer[feed] != ExportWriter.NEWLINE) {
        feed++;
      }
      if (skipping) {
        skipping = feed == end;
        start = skipping ? end : feed + 1;
        if (skipping && !fill()) {
          return null;
        }
      } else if (feed < end) {
        return take(feed, feed + 1);
      } else if (end - start == buffer.length) {
        number++;
        skipping = true;
        throw new MalformedException("it is longer than " + MAX_LINE_BYTES + " bytes");
      } else {
        searched = end - start;
        if (!fill()) {
          return start == end ? null : take(end, end);
        }
      }
    }
  }

  private byte[] take(int lineEnd, int next) {
    byte[] line = Arrays.copyOfRange(buffer, start, lineEnd);
    start = next;
    number++;
    return line;
  }

  /** Reads more input; false at its end. */
  private boolean fill() throws IOException {
    if (start > 0) {
      System.arraycopy(buffer, start, buffer, 0, end - start);
      end -= start;
      start = 0;
    }
    int read = in.read(buffer, end, buffer.length - end);
    end += Math.max(0, read);
    return read >= 0;
  }
}
