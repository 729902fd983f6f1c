package dev.parley.node.export;

import dev.parley.base.MalformedException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reads lines into a buffer of a fixed size.
final class LineReader {

  /// The maximum line length. The largest record needs 470 KiB if each text byte has a six-byte
  /// JSON escape.
  static final int MAX_LINE_BYTES = 512 * 1024;

  private final InputStream in;
  private final byte[] buffer = new byte[MAX_LINE_BYTES + 1];
  private int start;
  private int end;
  private long number;

  /// Whether the input is in the middle of a line that was too long.
  private boolean skipping;

  LineReader(InputStream in) {
    this.in = in;
  }

  /// The number of the last line, counted from 1.
  long number() {
    return number;
  }

  /// The next line without its line feed; null at the end.
  ///
  /// @throws MalformedException if it is too long; the next call reads the line after it
  byte @Nullable [] next() throws IOException {
    if (skipping) {
      boolean foundLineFeed = skipRestOfLine();
      if (!foundLineFeed) {
        return null;
      }
      skipping = false;
    }
    int feed = findLineFeed(start);
    while (feed == end) {
      int searched = end - start;
      if (searched == buffer.length) {
        number++;
        skipping = true;
        throw new MalformedException("it is longer than " + MAX_LINE_BYTES + " bytes");
      }
      if (!fill()) {
        return start == end ? null : consumeLine(end, end);
      }
      feed = findLineFeed(start + searched);
    }
    return consumeLine(feed, feed + 1);
  }

  /// Discards the input through the next line feed; false if the input ends before one.
  private boolean skipRestOfLine() throws IOException {
    do {
      int feed = findLineFeed(start);
      if (feed < end) {
        start = feed + 1;
        return true;
      }
      start = end;
    } while (fill());
    return false;
  }

  /// Returns the index of the next line feed in the buffer, or [#end] if there is none.
  private int findLineFeed(int from) {
    int index = from;
    while (index < end && buffer[index] != ExportWriter.NEWLINE) {
      index++;
    }
    return index;
  }

  private byte[] consumeLine(int lineEnd, int next) {
    byte[] line = Arrays.copyOfRange(buffer, start, lineEnd);
    start = next;
    number++;
    return line;
  }

  /// Reads more input; false at its end.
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
