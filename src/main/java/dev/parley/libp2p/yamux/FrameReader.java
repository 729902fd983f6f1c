package dev.parley.libp2p.yamux;

import dev.parley.base.MalformedException;
import io.netty.buffer.ByteBuf;

/// Decodes frames from a byte stream. The body of a data frame is passed on in the pieces in which
/// it arrives, without buffering.
final class FrameReader {

  interface Target {

    /// A data frame begins; its body follows in pieces.
    void data(int flags, int stream, int length);

    /// The next piece of the body; `left` is 0 for the last one.
    void body(ByteBuf piece, int left);

    void windowUpdate(int flags, int stream, long delta);

    void ping(int flags, int value);

    void goAway(int code);

    /// Whether to pause decoding.
    boolean isStopped();
  }

  private final Target target;
  private int bodyLeft;

  FrameReader(Target target) {
    this.target = target;
  }

  boolean isInsideBody() {
    return bodyLeft > 0;
  }

  /// Reads frames until a header is incomplete, and leaves the rest.
  ///
  /// @throws MalformedException if there is an invalid frame
  void read(ByteBuf bytes) {
    while (!target.isStopped()) {
      if (bodyLeft > 0) {
        int count = Math.min(bodyLeft, bytes.readableBytes());
        if (count == 0) {
          return;
        }
        bodyLeft -= count;
        target.body(bytes.readSlice(count), bodyLeft);
      } else if (bytes.readableBytes() < Frame.HEADER_LENGTH) {
        return;
      } else {
        header(bytes);
      }
    }
  }

  private void header(ByteBuf bytes) {
    int version = bytes.readUnsignedByte();
    int type = bytes.readUnsignedByte();
    int flags = bytes.readUnsignedShort();
    int stream = bytes.readInt();
    long length = bytes.readUnsignedInt();
    if (version != Frame.VERSION) {
      throw new MalformedException("a frame of version " + version);
    }
    if (type == Frame.DATA || type == Frame.WINDOW_UPDATE) {
      if (stream == 0) {
        throw new MalformedException("stream 0 is the session itself");
      }
    } else if (stream != 0) {
      throw new MalformedException(
          "a frame for the session names stream " + (stream & 0xffffffffL));
    }
    switch (type) {
      case Frame.DATA -> data(flags, stream, length);
      case Frame.WINDOW_UPDATE -> target.windowUpdate(flags, stream, length);
      case Frame.PING -> target.ping(flags, (int) length);
      case Frame.GO_AWAY -> target.goAway((int) length);
      default -> throw new MalformedException("a frame of type " + type);
    }
  }

  private void data(int flags, int stream, long length) {
    // Reject a data frame larger than any window, even for a stream that no longer exists.
    if (length > Frame.MAX_WINDOW) {
      throw new MalformedException("a data frame of " + length + " bytes");
    }
    bodyLeft = (int) length;
    target.data(flags, stream, bodyLeft);
  }
}
