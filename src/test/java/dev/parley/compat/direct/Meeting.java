package dev.parley.compat.direct;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// A server with its sessions, and everything that happens in them.
final class Meeting implements AutoCloseable {

  /// One side of a session.
  record Side(DirectSession session, Context context, BlockingQueue<DirectEvent> events) {

    static Side of(DirectSession session) {
      BlockingQueue<DirectEvent> events = new LinkedBlockingQueue<>();
      session.handler(events::add);
      return new Side(session, session.vertx().getOrCreateContext(), events);
    }

    DirectEvent next() throws InterruptedException {
      return Wait.next(events);
    }

    /// The next event of a kind, past others.
    <T extends DirectEvent> T next(Class<T> kind) throws InterruptedException {
      DirectEvent event = next();
      while (!kind.isInstance(event)) {
        event = next();
      }
      return kind.cast(event);
    }

    void hears(String line) throws InterruptedException {
      assertThat(next()).isEqualTo(new DirectEvent.Line(line));
    }

    /// A first line, which shows that it is a Parley's.
    void hearsFirst(String line) throws InterruptedException {
      assertThat(next()).isEqualTo(new DirectEvent.ParleyFound());
      hears(line);
    }

    DirectEnd end() {
      return await(session.closed());
    }
  }

  final Vertx vertx = Vertx.vertx(new VertxOptions().setWorkerPoolSize(1));
  final BlockingQueue<Side> sides = new LinkedBlockingQueue<>();
  final DirectServer server;

  Meeting(DirectOptions options) {
    server =
        await(
            DirectServer.listen(
                vertx, "127.0.0.1", 0, options, session -> sides.add(Side.of(session))));
  }

  RawPeer peer() throws IOException {
    return RawPeer.meet(server.port());
  }

  Side side() throws InterruptedException {
    return Wait.next(sides);
  }

  /// A Parley that connects.
  Side connect(DirectOptions options) {
    return Side.of(await(DirectClient.connect(vertx, "127.0.0.1", server.port(), options)));
  }

  @Override
  public void close() {
    // Vert.x logs an error if a worker's task, such as signing a proof, ends after the event loops.
    await(vertx.executeBlocking(() -> true, false));
    await(vertx.close());
  }
}
