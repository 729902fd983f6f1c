package dev.parley.libp2p.request;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.netty.Buffers;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.wire.Varint;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Length-prefixed messages on a stream. The length is checked before memory is allocated, and the
/// buffer grows with the bytes that have really arrived. A malformed message resets the stream,
/// also if the handler finds it [MalformedException].
public final class FramedStream {

  public enum Prefix {
    VARINT,
    INT32
  }

  /// The maximum size of a varint length prefix, which covers lengths below 2^28.
  private static final int MAX_VARINT = 4;

  /// The size up to which a message is copied into one buffer with its length prefix.
  private static final int COPIED = 4 << 10;

  /// The initial buffer of a message that arrives in parts.
  private static final int FIRST_ROOM = 512;

  private final Stream stream;
  private final Prefix prefix;
  private final int maxLength;
  private Handler<Buffer> handler = _ -> {};
  private Handler<Throwable> failed = _ -> {};
  private Handler<Long> skipped = _ -> {};
  private int maxSkipped;
  private @Nullable Handler<Void> endHandler;
  private @Nullable MessageBudget shared;
  private @Nullable Runnable dropped;
  private ByteBuf unread = Unpooled.EMPTY_BUFFER;

  /// The part of the current message that has arrived; the array doubles when it is full.
  private byte @Nullable [] message;

  private int length;
  private int filled;

  /// The bytes of complete messages that the owner of the stream holds.
  private int held;

  /// The remaining bytes of a message that is being skipped.
  private long toSkip;

  private boolean paused;
  private boolean delivering;
  private boolean ended;
  private boolean finished;
  private boolean stopped;

  public FramedStream(Stream stream, Prefix prefix, int maxLength) {
    this.stream = stream;
    this.prefix = prefix;
    this.maxLength = maxLength;
  }

  /// Charges partial messages to a shared memory budget; call this method first. The stream's owner
  /// must call [#reset()] on close, or the budget leaks.
  public FramedStream within(MessageBudget shared) {
    this.shared = shared;
    return this;
  }

  /// When the shared budget is exhausted, skips the partial message instead of resetting the
  /// stream, and calls the handler.
  public FramedStream dropHandler(Runnable handler) {
    this.dropped = handler;
    return this;
  }

  /// Sets the handler of messages; it may keep the buffers.
  public FramedStream handler(Handler<Buffer> handler) {
    this.handler = handler;
    stream.handler(this::received);
    return this;
  }

  /// Called after the stream was reset because a message was too long, cut off or malformed.
  public FramedStream failureHandler(Handler<Throwable> handler) {
    this.failed = handler;
    return this;
  }

  /// Skips messages that are too long, up to a length, instead of resetting the stream; the handler
  /// gets the length of each.
  public FramedStream skipLonger(int maxLength, Handler<Long> handler) {
    this.maxSkipped = maxLength;
    this.skipped = handler;
    return this;
  }

  /// Sets the handler for a half-close by the peer at a message boundary.
  public FramedStream endHandler(Handler<Void> handler) {
    this.endHandler = handler;
    stream.endHandler(_ -> {
      ended = true;
      deliver();
    });
    return this;
  }

  /// Counts memory for complete messages against the shared budget, which may reset the stream.
  ///
  /// @param bytes all that the owner holds now
  void holds(int bytes) {
    boolean freed = bytes < held;
    held = bytes;
    if (shared != null && freed) {
      // Move a stream that makes progress to the back of the eviction order.
      shared.released(this);
    }
    account();
  }

  /// Returns the backing array of a received message, without copying.
  public static byte[] bytes(Buffer message) {
    return Buffers.unwrap(message).array();
  }

  public Stream stream() {
    return stream;
  }

  /// Sends a message with its length prefix.
  public Future<Void> write(Buffer message) {
    ByteBuf body = Buffers.unwrap(message);
    boolean together = message.length() <= COPIED;
    ByteBuf head = Unpooled.buffer(together ? message.length() + 5 : 5);
    if (prefix == Prefix.VARINT) {
      Varint.write(head, message.length());
    } else {
      head.writeInt(message.length());
    }
    if (together) {
      head.writeBytes(body);
      return stream.write(Buffers.wrap(head));
    }
    stream.write(Buffers.wrap(head));
    return stream.write(message);
  }

  /// Pauses message delivery, which applies backpressure once the receive window is full.
  public void pause() {
    paused = true;
    stream.pause();
  }

  public void resume() {
    paused = false;
    deliver();
    if (!paused && !stopped && !finished) {
      stream.resume();
    }
  }

  /// Resets the stream; no message is delivered after that.
  public void reset() {
    stop();
    stream.reset();
  }

  /// Frees the stream's memory because the budget is exhausted.
  void giveUp(String why) {
    if (dropped != null) {
      toSkip = (long) length - filled;
      message = null;
      dropped.run();
      return;
    }
    reset();
    failed.handle(new Libp2pException(Reason.LIMIT, why));
  }

  /// Whether a message has arrived in part; at the end of a stream that is an error.
  public boolean isInsideMessage() {
    return message != null || toSkip > 0 || unread.isReadable();
  }

  private void received(Buffer chunk) {
    if (stopped) {
      return;
    }
    ByteBuf arrived = Buffers.unwrap(chunk);
    unread = unread.isReadable() ? joined(unread, arrived) : arrived;
    deliver();
    if (unread.isReadable()) {
      // Keep a copy of the remainder: an incomplete length prefix, or bytes left by a paused
      // handler.
      unread = Unpooled.copiedBuffer(unread);
    } else {
      unread = Unpooled.EMPTY_BUFFER;
    }
  }

  private static ByteBuf joined(ByteBuf first, ByteBuf second) {
    ByteBuf joined = Unpooled.buffer(first.readableBytes() + second.readableBytes());
    return joined.writeBytes(first).writeBytes(second);
  }

  private void deliver() {
    if (delivering || stopped) {
      return;
    }
    delivering = true;
    try {
      while (!paused && !stopped && fill()) {
        Buffer whole = Buffers.wrap(requireNonNull(message));
        message = null;
        handler.handle(whole);
      }
      if (ended && !paused && !stopped && !finished) {
        finish();
      }
    } catch (MalformedException e) {
      reset();
      failed.handle(e);
    } finally {
      delivering = false;
    }
  }

  private void finish() {
    if (isInsideMessage()) {
      throw new MalformedException("a stream ended inside a message");
    }
    finished = true;
    requireNonNull(endHandler).handle(null);
  }

  private void stop() {
    stopped = true;
    unread = Unpooled.EMPTY_BUFFER;
    message = null;
    if (shared != null) {
      shared.released(this);
    }
  }

  /// Reads more of the current message; true if it is complete.
  private boolean fill() {
    if (message == null && !begin()) {
      return false;
    }
    int count = Math.min(length - filled, unread.readableBytes());
    if (filled + count > requireNonNull(message).length) {
      int room = Math.max(2 * message.length, filled + count);
      message = Arrays.copyOf(message, Math.min(length, room));
    }
    unread.readBytes(message, filled, count);
    filled += count;
    account();
    return !stopped && filled == length;
  }

  /// Charges the partial message and the retained ones to the shared budget.
  private void account() {
    if (shared == null || stopped) {
      return;
    }
    int bytes = held + (message != null && filled < length ? message.length : 0);
    if (bytes == 0) {
      shared.released(this);
    } else {
      shared.takes(this, bytes);
    }
  }

  private boolean begin() {
    long declared = skip() ? declaredLength() : Varint.INCOMPLETE;
    while (declared > maxLength) {
      if (declared > maxSkipped) {
        throw new MalformedException("a message of " + declared + " bytes, above " + maxLength);
      }
      toSkip = declared;
      skipped.handle(declared);
      declared = skip() ? declaredLength() : Varint.INCOMPLETE;
    }
    if (declared == Varint.INCOMPLETE) {
      return false;
    }
    length = (int) declared;
    filled = 0;
    message = new byte[Math.min(length, Math.max(FIRST_ROOM, unread.readableBytes()))];
    return true;
  }

  /// Drops bytes of a message that is too long; true at its end.
  private boolean skip() {
    int dropped = (int) Math.min(toSkip, unread.readableBytes());
    unread.skipBytes(dropped);
    toSkip -= dropped;
    return toSkip == 0;
  }

  private long declaredLength() {
    if (prefix == Prefix.VARINT) {
      return Varint.tryRead(unread, MAX_VARINT);
    }
    return unread.readableBytes() < 4 ? Varint.INCOMPLETE : unread.readUnsignedInt();
  }
}
