package dev.parley.libp2p.noise;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.transport.Duplex;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Decrypts inbound Noise messages, and offers them to the reader. While the reader is paused,
/// ciphertext stays in the underlying connection; only unconsumed plaintext is buffered here.
final class DecryptingReader {

  /// The limit on plaintext that a reader may leave unconsumed.
  private static final int MAX_UNREAD = 256 << 10;

  private final Duplex link;
  private final Loop loop;
  private final CipherState cipher;
  private final Consumer<RuntimeException> failed;
  private final NoiseFrameBuffer frames = new NoiseFrameBuffer();
  private @Nullable Consumer<ByteBuf> reader;
  private @Nullable Runnable endHandler;
  private ByteBuf unread = Unpooled.EMPTY_BUFFER;
  private boolean held;
  private boolean paused;
  private boolean delivering;
  private boolean offerAgain;
  private boolean linkOffered;
  private boolean ended;
  private boolean discarded;

  DecryptingReader(Duplex link, Loop loop, CipherState cipher, Consumer<RuntimeException> failed) {
    this.link = link;
    this.loop = loop;
    this.cipher = cipher;
    this.failed = failed;
  }

  /// Pauses the underlying connection until a reader is set.
  void holdUntilRead() {
    if (reader == null && !discarded) {
      held = true;
      link.pause();
    }
  }

  void reader(Consumer<ByteBuf> reader) {
    boolean first = this.reader == null;
    this.reader = reader;
    offerSoon();
    if (first) {
      link.reader(this::received);
    }
    if (held && !paused) {
      held = false;
      link.resume();
    }
  }

  void pause() {
    paused = true;
    link.pause();
  }

  void resume() {
    paused = false;
    offerSoon();
    if (reader != null) {
      link.resume();
    }
  }

  void endHandler(Runnable handler) {
    endHandler = handler;
    if (ended) {
      loop.execute(this::notifyEnd);
    }
  }

  /// Handles the end of the underlying connection's input.
  void end() {
    ended = true;
    offerUnread();
  }

  boolean isInsideMessage() {
    return frames.isInside();
  }

  /// Stops decrypting and drops all bytes.
  void discard() {
    discarded = true;
    unread = Unpooled.EMPTY_BUFFER;
  }

  private boolean reads() {
    return reader != null && !paused && !discarded;
  }

  private void received(ByteBuf bytes) {
    if (delivering) {
      linkOffered = true;
      return;
    }
    delivering = true;
    try {
      while (reads() && bytes.isReadable()) {
        byte[] frame = frames.next(bytes);
        if (frame != null) {
          cipher.open(frame, 0, frame.length);
          int length = frame.length - ChaChaPoly.TAG_LENGTH;
          deliver(Unpooled.wrappedBuffer(frame).writerIndex(length));
        }
      }
    } catch (RuntimeException e) {
      failed.accept(e);
    }
    delivered();
  }

  /// Offers buffered plaintext in the next event loop turn, since the caller that sets a reader may
  /// not be ready yet.
  private void offerSoon() {
    if (delivering) {
      offerAgain = true;
    } else if (unread.isReadable() || ended) {
      loop.execute(this::offerUnread);
    }
  }

  private void offerUnread() {
    if (delivering) {
      offerAgain = true;
      return;
    }
    delivering = true;
    try {
      if (reads() && unread.isReadable()) {
        offer();
      }
    } catch (RuntimeException e) {
      failed.accept(e);
    }
    delivered();
  }

  /// Ends a delivery, and pulls more input if the reader was resumed reentrantly.
  private void delivered() {
    delivering = false;
    if (linkOffered) {
      linkOffered = false;
      if (reads()) {
        link.reader(this::received);
      }
    }
    notifyEnd();
  }

  private void deliver(ByteBuf opened) {
    if (opened.isReadable()) {
      unread = joined(unread, opened);
      offer();
    }
  }

  private void offer() {
    do {
      offerAgain = false;
      requireNonNull(reader).accept(unread);
    } while (offerAgain && reads() && unread.isReadable());
    if (!unread.isReadable()) {
      unread = Unpooled.EMPTY_BUFFER;
    } else if (unread.readableBytes() > MAX_UNREAD) {
      throw new Libp2pException(Reason.LIMIT, "the reader leaves too many bytes unread");
    } else if (unread.readableBytes() < unread.capacity() / 4) {
      // Copy a short remainder, which would otherwise retain the whole message's buffer.
      unread = Unpooled.copiedBuffer(unread);
    }
  }

  /// Appends to a buffer, doubling its capacity so that repeated appends take linear time.
  private static ByteBuf joined(ByteBuf left, ByteBuf added) {
    if (!left.isReadable()) {
      return added;
    }
    ByteBuf joined = left;
    if (left.isReadOnly() || left.writableBytes() < added.readableBytes()) {
      int needed = left.readableBytes() + added.readableBytes();
      joined = Unpooled.buffer(2 * needed).writeBytes(left);
    }
    return joined.writeBytes(added);
  }

  /// Reports the end after the last bytes were read, also if the reader is paused for long.
  private void notifyEnd() {
    Runnable handler = endHandler;
    boolean waits = paused && unread.isReadable();
    if (ended && handler != null && !waits && !discarded) {
      endHandler = null;
      handler.run();
    }
  }
}
