package dev.parley.client.cipher;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.client.content.Draft;
import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;

/// The plaintext format of an encrypted message, padded with zeros to hide its exact length.
public final class PaddedContent {

  /// The maximum length of the content before padding.
  public static final int MAX_BYTES = 44 * 1024;

  private static final int HEAD = 1 + 4 + 4;
  private static final int SMALLEST = 64;
  private static final int STEP = 1024;

  private PaddedContent() {}

  public static byte[] encode(Draft content) {
    byte[] text = Utf8.encode(content.text(), "text");
    int length = HEAD + text.length + content.control().length();
    if (length > MAX_BYTES) {
      throw new MalformedException(
          "text", "must be at most " + (MAX_BYTES - HEAD) + " bytes to be encrypted");
    }
    ByteBuffer out = ByteBuffer.allocate(padded(length)).put((byte) content.type());
    out.putInt(text.length).put(text);
    out.putInt(content.control().length()).put(content.control().view());
    return out.array();
  }

  /// By how many bytes the content is too long; 0 or less if it fits.
  public static int excess(Draft content) {
    return HEAD
        + Utf8.encode(content.text(), "text").length
        + content.control().length()
        - MAX_BYTES;
  }

  /// Rounds up to a power of two, or above one kilobyte to whole kilobytes.
  public static int padded(int length) {
    if (length > STEP) {
      return (length + STEP - 1) / STEP * STEP;
    }
    return Math.max(SMALLEST, Integer.highestOneBit(length - 1) << 1);
  }

  public static Draft decode(Bytes padded) {
    ByteReader in = new ByteReader(padded);
    int type = in.u8();
    Bytes text = in.sized();
    Bytes control = in.sized();
    for (byte filling : in.rest().view()) {
      if (filling != 0) {
        throw new MalformedException("content", "must end with zeros");
      }
    }
    return Draft.of(Utf8.decode(text.view(), 0, text.length(), "text"), type, control);
  }
}
