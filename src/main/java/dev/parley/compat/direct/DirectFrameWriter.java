package dev.parley.compat.direct;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;

/// Encrypts and sends frames, with a limit on the bytes queued for a slow peer.
final class DirectFrameWriter {

  /// The bytes queued for a slow reader, beyond which sending fails.
  private static final int MAX_UNREAD = 1024 * 1024;

  private final NetSocket socket;
  private final NaclBox box;
  private final NonceSequence nonces;
  private long sent;
  private long queued;
  private boolean ended;

  DirectFrameWriter(NetSocket socket, NaclBox box, NonceSequence nonces) {
    this.socket = socket;
    this.box = box;
    this.nonces = nonces;
  }

  Future<Void> write(int kind, byte[] text) {
    if (ended) {
      return Future.failedFuture(new DirectException("the session has ended"));
    }
    if (text.length > DirectSession.MAX_TEXT) {
      return Future.failedFuture(tooLong(text.length));
    }
    if (queued > MAX_UNREAD) {
      return Future.failedFuture(new DirectException("the other side does not read: not sent"));
    }
    byte[] frame = box.frame(nonces.nonce(kind, sent++), text);
    queued += frame.length;
    return socket.write(Buffer.buffer(frame)).onComplete(_ -> queued -= frame.length);
  }

  private static DirectException tooLong(int length) {
    return new DirectException(
        "that is too long: "
            + length
            + " bytes with the name, and a message has at most "
            + DirectSession.MAX_TEXT);
  }

  void end() {
    ended = true;
  }

  boolean isEnded() {
    return ended;
  }

  /// Whether the sender should wait (backpressure).
  boolean isFull() {
    return socket.writeQueueFull();
  }
}
