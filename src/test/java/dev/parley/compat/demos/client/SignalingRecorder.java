package dev.parley.compat.demos.client;

import dev.parley.Wait;
import io.vertx.core.Future;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// Keeps what a client is told, in order.
final class SignalingRecorder implements SignalingListener {

  private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();

  record Queued(String peer) {}

  record Gone(String peer) {}

  @Override
  public Future<Void> message(Incoming message) {
    events.add(message);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> unreadable(Unreadable message) {
    events.add(message);
    return Future.succeededFuture();
  }

  @Override
  public void queued(String peer) {
    events.add(new Queued(peer));
  }

  @Override
  public void question(Question question) {
    events.add(question);
  }

  @Override
  public void disconnected(String peer) {
    events.add(new Gone(peer));
  }

  @Override
  public void connection(ConnectionState state) {
    events.add(state);
  }

  @Override
  public void error(DemosException error) {
    events.add(error);
  }

  /// The next event of this kind; those before it are passed over.
  <T> T next(Class<T> kind) {
    Object event;
    do {
      event = Wait.next(events);
    } while (!kind.isInstance(event));
    return kind.cast(event);
  }
}
