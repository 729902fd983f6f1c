package dev.parley.libp2p.transport;

import dev.parley.base.netty.Buffers;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Stream;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A Vert.x stream over a duplex with a negotiated protocol. Bytes that have already arrived are
/// delivered inside [#handler], [#resume] or [#fetch]; without a handler they wait in the duplex,
/// and backpressure stops the other side.
public final class DuplexStream implements Stream {

  private static final Logger LOG = LoggerFactory.getLogger(DuplexStream.class);

  /// The maximum chunk passed to a handler. It is small, since a paused handler retains its chunk
  /// outside any budget.
  private static final int PIECE = 8 << 10;

  private final Duplex duplex;
  private final String protocol;
  private final Connection connection;
  private final boolean initiator;
  private @Nullable Handler<Buffer> handler;
  private @Nullable Handler<Void> endHandler;
  private @Nullable Handler<Throwable> exceptionHandler;
  private @Nullable Handler<@Nullable Throwable> closeHandler;
  private @Nullable Handler<Void> drainHandler;
  private long demand = Long.MAX_VALUE;

  /// Completes when the duplex is writable again. All waiting writes share this promise.
  private @Nullable Promise<Void> room;

  private boolean remoteEnded;
  private boolean ended;
  private boolean wasReset;
  private boolean closed;
  private @Nullable Throwable cause;

  public DuplexStream(Duplex duplex, String protocol, Connection connection, boolean initiator) {
    this.duplex = duplex;
    this.protocol = protocol;
    this.connection = connection;
    this.initiator = initiator;
    duplex.pause();
    duplex.closeHandler(this::closed);
    duplex.drainHandler(this::drained);
    duplex.endHandler(this::remoteEnded);
    duplex.reader(this::received);
  }

  @Override
  public String protocol() {
    return protocol;
  }

  @Override
  public Connection connection() {
    return connection;
  }

  @Override
  public boolean isInitiator() {
    return initiator;
  }

  @Override
  public Future<Void> write(Buffer bytes) {
    if (closed || ended) {
      return Future.failedFuture(
          cause != null ? cause : new Libp2pException(Reason.CLOSED, "the stream has ended"));
    }
    duplex.write(Buffers.unwrap(bytes));
    return whenThereIsRoom();
  }

  @Override
  public Future<Void> end() {
    if (!ended) {
      ended = true;
      duplex.end();
    }
    return closed && cause != null ? Future.failedFuture(cause) : whenThereIsRoom();
  }

  @Override
  public void reset() {
    ended = true;
    wasReset = true;
    duplex.close(new Libp2pException(Reason.RESET, "the stream was reset on this side"));
  }

  /// Whether the other side, or the connection, applies backpressure.
  @Override
  public boolean writeQueueFull() {
    return duplex.isFull();
  }

  /// Has no effect: the duplex sets its own limit.
  @Override
  public Stream setWriteQueueMaxSize(int maxSize) {
    return this;
  }

  @Override
  public Stream drainHandler(Handler<Void> handler) {
    drainHandler = handler;
    return this;
  }

  @Override
  public Stream handler(Handler<Buffer> handler) {
    this.handler = handler;
    flow();
    return this;
  }

  @Override
  public Stream pause() {
    demand = 0;
    duplex.pause();
    return this;
  }

  @Override
  public Stream resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public Stream fetch(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException("the amount to fetch must not be negative");
    }
    demand = Long.MAX_VALUE - demand < amount ? Long.MAX_VALUE : demand + amount;
    flow();
    return this;
  }

  @Override
  public Stream endHandler(Handler<Void> handler) {
    endHandler = handler;
    if (remoteEnded) {
      notifyEnd();
    }
    return this;
  }

  @Override
  public Stream exceptionHandler(Handler<Throwable> handler) {
    exceptionHandler = handler;
    return this;
  }

  @Override
  public Stream closeHandler(Handler<@Nullable Throwable> handler) {
    closeHandler = handler;
    if (closed) {
      callHandler(closeHandler, cause);
    }
    return this;
  }

  private void flow() {
    if (handler == null || demand == 0) {
      duplex.pause();
    } else {
      duplex.resume();
    }
  }

  private void received(ByteBuf bytes) {
    while (handler != null && demand > 0 && !wasReset && bytes.isReadable()) {
      byte[] copy = new byte[Math.min(PIECE, bytes.readableBytes())];
      bytes.readBytes(copy);
      if (demand != Long.MAX_VALUE && --demand == 0) {
        duplex.pause();
      }
      callHandler(handler, Buffers.wrap(copy));
    }
  }

  private void remoteEnded() {
    remoteEnded = true;
    notifyEnd();
  }

  private void notifyEnd() {
    Handler<Void> handler = endHandler;
    endHandler = null;
    callHandler(handler, null);
  }

  private Future<Void> whenThereIsRoom() {
    if (!duplex.isFull() || closed) {
      return Future.succeededFuture();
    }
    if (room == null) {
      room = Promise.promise();
    }
    return room.future();
  }

  private void drained() {
    Promise<Void> waiting = room;
    room = null;
    if (waiting != null) {
      waiting.complete();
    }
    if (!ended) {
      callHandler(drainHandler, null);
    }
  }

  private void closed(@Nullable Throwable why) {
    closed = true;
    cause = why;
    Promise<Void> waiting = room;
    room = null;
    if (waiting != null && why == null) {
      waiting.complete();
    } else if (waiting != null) {
      waiting.fail(why);
    }
    if (why != null) {
      callHandler(exceptionHandler, why);
    }
    callHandler(closeHandler, why);
  }

  /// Resets the stream if its handler throws; other streams continue.
  private <T> void callHandler(@Nullable Handler<T> handler, @Nullable T what) {
    if (handler == null) {
      return;
    }
    try {
      handler.handle(what);
    } catch (RuntimeException e) {
      LOG.warn("a bug in the handler of {}, please report it", protocol, e);
      wasReset = true;
      duplex.close(new Libp2pException(Reason.RESET, "a handler of this side failed", e));
    }
  }
}
