package dev.parley.http;

import dev.parley.http.operator.OperatorOptions;
import dev.parley.store.db.StoreOptions;
import io.vertx.core.http.HttpServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** A node that keeps messages for a year, and whose clock another process can put forward. */
final class MovableClockNode implements AutoCloseable {

  private final AtomicLong aheadMs = new AtomicLong();
  private final TestNode node;
  private final HttpServer clock;

  MovableClockNode(Path directory) {
    node =
        TestNode.withStore(
            StoreOptions.at(directory).withRetention(Duration.ofDays(365)),
            TestNode.options(),
            OperatorOptions.NONE,
            () -> Instant.now().plusMillis(aheadMs.get()));
    clock =
        TestNode.await(
            node.vertx()
                .createHttpServer()
                .requestHandler(
                    request -> {
                      long ahead = aheadMs.addAndGet(Long.parseLong(request.getParam("ms")));
                      request.response().end(Long.toString(ahead));
                    })
                .listen(0, "127.0.0.1"));
  }

  /** {@code PARLEY_CLOCK?ms=…} puts the clock forward, and answers how far ahead it is then. */
  Map<String, String> environment() {
    return Map.of(
        "PARLEY_MOVABLE_NODE",
        node.url(""),
        "PARLEY_CLOCK",
        "http://127.0.0.1:" + clock.actualPort() + "/");
  }

  @Override
  public void close() {
    node.close();
  }
}
