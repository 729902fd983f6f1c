package dev.parley.cli.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class NodeCommandTest {

  @Test
  void every_api_verticle_gets_its_own_event_loop() throws Exception {
    int verticles = VertxOptions.DEFAULT_EVENT_LOOP_POOL_SIZE + 1;
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    Vertx vertx = Vertx.vertx(NodeCommand.vertxOptions(verticles));
    try {
      await(
          vertx.deployVerticle(
              () -> _ -> Future.succeededFuture(threads.add(Thread.currentThread())),
              new DeploymentOptions().setInstances(verticles)));
    } finally {
      await(vertx.close());
    }

    assertThat(threads).hasSize(verticles);
  }
}
