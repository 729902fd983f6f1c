package dev.parley.node.startup;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class NodeVerticleTest {

  private final List<String> events = new CopyOnWriteArrayList<>();

  private NodePart part(String name) {
    return closers -> {
      events.add("start " + name);
      closers.add(() -> Future.succeededFuture(events.add("close " + name)));
      return Future.succeededFuture();
    };
  }

  private static Future<String> deploy(Vertx vertx, NodePart... parts) {
    return vertx.deployVerticle(new NodeVerticle(List.of(parts), new Closers()));
  }

  @Test
  void parts_close_in_reverse_order_even_if_one_fails_to_close(Vertx vertx) {
    NodePart stuck =
        closers -> {
          closers.add(() -> Future.failedFuture("stuck"));
          return Future.succeededFuture();
        };

    await(deploy(vertx, part("store"), stuck, part("http")).compose(vertx::undeploy));

    assertThat(events).containsExactly("start store", "start http", "close http", "close store");
  }

  @Test
  void a_part_that_fails_to_start_closes_those_before_it(Vertx vertx) {
    NodePart taken = _ -> Future.failedFuture("the port is taken");

    assertThatThrownBy(() -> await(deploy(vertx, part("store"), taken, part("http"))))
        .hasMessageContaining("the port is taken");
    assertThat(events).containsExactly("start store", "close store");
  }
}
