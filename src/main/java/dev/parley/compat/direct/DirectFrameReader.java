package dev.parley.compat.direct;

import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Splits received bytes into keys and frames. The buffer grows with the received bytes, not with a
/// claimed length, up to one frame and one read.
final class DirectFrameReader {

  static final int HEADER_LENGTH = 2;
  static final int MAX_PAYLOAD = 0xffff;

  private byte[] bytes = new byte[512];
  private int from;
  private int to;

  void add(Buffer arrived) {
    int count = arrived.length();
    if (to + count > bytes.length) {
      makeRoom(count);
    }
    arrived.getBytes(bytes, to);
    to += count;
  }

  private void makeRoom(int count) {
    int kept = available();
    byte[] target = bytes;
    if (kept + count > bytes.length / 2) {
      // The buffer at least doubles, so that single bytes don't cause repeated copies.
      target = new byte[Math.max(2 * (kept + count), bytes.length)];
    }
    System.arraycopy(bytes, from, target, 0, kept);
    bytes = target;
    from = 0;
    to = kept;
  }

  /// Consumes this many bytes; returns null if they have not all arrived.
  byte @Nullable [] take(int count) {
    if (available() < count) {
      return null;
    }
    byte[] taken = Arrays.copyOfRange(bytes, from, from + count);
    from += count;
    return taken;
  }

  /// The payload of the next frame; null if it is incomplete.
  byte @Nullable [] nextPayload() {
    if (available() < HEADER_LENGTH) {
      return null;
    }
    int length = (bytes[from] & 0xff) << 8 | bytes[from + 1] & 0xff;
    if (available() < HEADER_LENGTH + length) {
      return null;
    }
    from += HEADER_LENGTH;
    return take(length);
  }

  /// Returns the buffer's capacity.
  int room() {
    return bytes.length;
  }

  int available() {
    return to - from;
  }

  /// Whether a frame with content is incomplete; a header alone doesn't count.
  boolean isInsideFrame() {
    return available() != 0 && available() != HEADER_LENGTH;
  }
}
