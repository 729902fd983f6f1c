package dev.parley.libp2p.noise;

import dev.parley.base.MalformedException;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reassembles encrypted messages from network packets. The buffer grows with the received bytes,
/// so a length prefix alone allocates nothing; between messages there is no buffer.
final class NoiseFrameBuffer {

  private static final int SMALLEST_ROOM = 1 << 10;
  private static final int NONE = -1;

  private byte @Nullable [] frame;
  private int have;
  private int length = NONE;
  private int firstByte = NONE;

  /// Reads bytes up to the end of a message; returns it, or null if it is incomplete.
  byte @Nullable [] next(ByteBuf bytes) {
    if (length == NONE && !readLength(bytes)) {
      return null;
    }
    int count = Math.min(length - have, bytes.readableBytes());
    reserve(have + count);
    bytes.readBytes(frame, have, count);
    have += count;
    if (have < length) {
      return null;
    }
    byte[] whole = frame;
    frame = null;
    have = 0;
    length = NONE;
    return whole;
  }

  boolean isInside() {
    return length != NONE || firstByte != NONE;
  }

  /// Returns the buffer's capacity.
  int room() {
    return frame == null ? 0 : frame.length;
  }

  private boolean readLength(ByteBuf bytes) {
    if (firstByte == NONE && bytes.readableBytes() == 1) {
      firstByte = bytes.readUnsignedByte();
      return false;
    }
    length =
        firstByte == NONE ? bytes.readUnsignedShort() : firstByte << 8 | bytes.readUnsignedByte();
    firstByte = NONE;
    if (length < ChaChaPoly.TAG_LENGTH) {
      throw new MalformedException("an encrypted message is shorter than its tag");
    }
    return true;
  }

  private void reserve(int needed) {
    if (frame == null) {
      frame = new byte[room(needed)];
    } else if (frame.length < needed) {
      frame = Arrays.copyOf(frame, room(needed));
    }
  }

  private int room(int needed) {
    return needed == length ? length : Math.min(length, Math.max(SMALLEST_ROOM, 2 * needed));
  }
}
