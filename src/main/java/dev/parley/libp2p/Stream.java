package dev.parley.libp2p;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import org.jspecify.annotations.Nullable;

/// A bidirectional stream over a connection, in one protocol. It is a read and a write stream of
/// Vert.x, so pipes work; a paused reader stops the writer on the other side. Handlers run on the
/// host's loop, and its methods are for that thread.
public interface Stream extends ReadStream<Buffer>, WriteStream<Buffer> {

  String protocol();

  Connection connection();

  boolean isInitiator();

  /// Half-closes the stream; the peer may continue to write.
  @Override
  Future<Void> end();

  /// Aborts both directions.
  void reset();

  /// Sets the handler that is called once both directions have closed. The cause is null after a
  /// graceful close.
  Stream closeHandler(Handler<@Nullable Throwable> handler);

  @Override
  Stream handler(Handler<Buffer> handler);

  @Override
  Stream pause();

  @Override
  Stream resume();

  @Override
  Stream fetch(long amount);

  @Override
  Stream endHandler(Handler<Void> handler);

  @Override
  Stream exceptionHandler(Handler<Throwable> handler);

  @Override
  Stream setWriteQueueMaxSize(int maxSize);

  @Override
  Stream drainHandler(Handler<Void> handler);
}
