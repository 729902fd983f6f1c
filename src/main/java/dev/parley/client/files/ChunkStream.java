package dev.parley.client.files;

import static java.util.Objects.requireNonNull;

import dev.parley.client.files.PieceReader.Chunk;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import org.jspecify.annotations.Nullable;

/// Streams a byte range of a file. Setting a handler starts the download, and clearing it stops the
/// download.
final class ChunkStream implements ReadStream<Buffer> {

  private final PieceReader reader;
  private final long from;
  private final long to;

  private @Nullable Handler<Buffer> handler;
  private @Nullable Handler<Void> endHandler;
  private @Nullable Handler<Throwable> exceptionHandler;
  private long demand = Long.MAX_VALUE;
  private boolean hasBegun;
  private boolean isClosed;

  /// Completes when the consumer has demand for the pending chunk.
  private @Nullable Promise<Void> wanted;

  ChunkStream(PieceReader reader, long from, long to) {
    this.reader = reader;
    this.from = from;
    this.to = to;
  }

  @Override
  public ReadStream<Buffer> handler(@Nullable Handler<Buffer> newHandler) {
    boolean begins;
    synchronized (this) {
      handler = newHandler;
      begins = newHandler != null && !hasBegun;
      hasBegun |= begins;
      isClosed |= hasBegun && newHandler == null;
    }
    if (begins) {
      reader
          .open()
          .compose(_ -> reader.range(from, to).forEach(this::deliver))
          .onComplete(_ -> end(null), this::end);
    } else {
      wake();
    }
    return this;
  }

  private Future<Void> deliver(Chunk chunk) {
    Handler<Buffer> target;
    synchronized (this) {
      if (isClosed) {
        return Future.failedFuture("the stream is closed");
      } else if (demand == 0) {
        wanted = Promise.promise();
        return wanted.future().compose(_ -> deliver(chunk));
      }
      demand -= demand == Long.MAX_VALUE ? 0 : 1;
      target = handler;
    }
    requireNonNull(target).handle(Buffer.buffer(chunk.bytes()));
    reader.report(chunk.end() - from, to - from);
    return Future.succeededFuture();
  }

  private void wake() {
    Promise<Void> waiting;
    synchronized (this) {
      waiting = wanted;
      wanted = null;
    }
    if (waiting != null) {
      waiting.complete();
    }
  }

  /// @param failure null at the end of the range
  private void end(@Nullable Throwable failure) {
    reader.stop();
    Handler<Void> ended;
    Handler<Throwable> failed;
    synchronized (this) {
      ended = isClosed ? null : endHandler;
      failed = isClosed ? null : exceptionHandler;
    }
    if (failure == null && ended != null) {
      ended.handle(null);
    } else if (failure != null && failed != null) {
      failed.handle(failure);
    }
  }

  @Override
  public synchronized ReadStream<Buffer> pause() {
    demand = 0;
    return this;
  }

  @Override
  public ReadStream<Buffer> resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public ReadStream<Buffer> fetch(long amount) {
    synchronized (this) {
      demand = demand + amount < 0 ? Long.MAX_VALUE : demand + amount;
    }
    wake();
    return this;
  }

  @Override
  public synchronized ReadStream<Buffer> endHandler(Handler<Void> newHandler) {
    endHandler = newHandler;
    return this;
  }

  @Override
  public synchronized ReadStream<Buffer> exceptionHandler(Handler<Throwable> newHandler) {
    exceptionHandler = newHandler;
    return this;
  }
}
