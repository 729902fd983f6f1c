package dev.parley.node.store.db;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.node.store.TestStore;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class WriteQueueTest {

  @Test
  void a_commit_that_throws_frees_its_slots(Vertx vertx, @TempDir Path directory) {
    try (TestStore store = new TestStore(directory)) {
      BlockingQueue<Throwable> reported = new LinkedBlockingQueue<>();
      Context context = vertx.getOrCreateContext().exceptionHandler(reported::add);
      StoreHealth health = new StoreHealth();
      WriteQueue<String> queue =
          new WriteQueue<>(
              context,
              new WriteQueue.Bounds<>(_ -> 1, 1, String::length, 100, false),
              new AtomicInteger(),
              new DiskGuard(store.options, store.database, health),
              health,
              WriteQueueTest::commit);
      vertx.eventBus().consumer("writer", queue::add);

      vertx.eventBus().send("writer", "bad");

      assertThat(Wait.next(reported)).hasMessage("a bug");
      assertThat(await(vertx.eventBus().request("writer", "good")).body()).isEqualTo("stored");
    }
  }

  private static void commit(List<Message<String>> requests) {
    if (requests.getFirst().body().equals("bad")) {
      throw new IllegalStateException("a bug");
    }
    requests.getFirst().reply("stored");
  }
}
