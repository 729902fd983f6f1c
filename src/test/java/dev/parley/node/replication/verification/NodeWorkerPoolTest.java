package dev.parley.node.replication.verification;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class NodeWorkerPoolTest {

  @Test
  void an_exception_in_the_callback_of_a_task_is_reported(Vertx vertx) {
    Queue<Throwable> reported = new ConcurrentLinkedQueue<>();
    vertx.exceptionHandler(reported::add);
    CompletableFuture<Integer> second = new CompletableFuture<>();
    try (NodeWorkerPool pool = new NodeWorkerPool(vertx, "workers", 1)) {
      vertx.runOnContext(_ -> {
        pool.run(() -> 1)
            .onSuccess(_ -> {
              throw new IllegalStateException("a bug");
            });
        pool.run(() -> 2).onSuccess(second::complete);
      });

      await(second);
      assertThat(reported).extracting(Throwable::getMessage).containsExactly("a bug");
    }
  }
}
