package dev.parley.node.startup;

import dev.parley.node.MessageWithCursor;
import dev.parley.node.Parley;
import dev.parley.protocol.SignedMessage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.streams.ReadStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The open streams of [Parley#committed]. They close after the servers and before the store, so
/// that their readers get every acknowledged message.
public final class CommittedStreamsPart implements NodePart {

  private final Vertx vertx;
  private final KeyPart key;
  private final Set<CommittedStream<?>> streams = ConcurrentHashMap.newKeySet();

  CommittedStreamsPart(Vertx vertx, KeyPart key) {
    this.vertx = vertx;
    this.key = key;
  }

  @Override
  public Future<?> start(Closers closers) {
    closers.add(() -> Future.join(streams.stream().map(CommittedStream::finish).toList()));
    return Future.succeededFuture();
  }

  public ReadStream<SignedMessage> fromNow() {
    return track(CommittedStream.fromNow(vertx, key.node().addresses()));
  }

  public ReadStream<MessageWithCursor> after(@Nullable String cursor) {
    return track(CommittedStream.after(vertx, key.node().addresses(), cursor));
  }

  private <T> ReadStream<T> track(CommittedStream<T> stream) {
    streams.add(stream);
    stream.closed().onComplete(_ -> streams.remove(stream));
    return stream;
  }
}
