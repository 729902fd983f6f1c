package dev.parley.node.http;

import static dev.parley.node.http.PoolNodes.get;
import static dev.parley.node.http.PoolNodes.getForwarded;
import static dev.parley.node.http.PoolNodes.inPool;
import static dev.parley.node.http.PoolNodes.ready;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.InvalidSettingException;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.http.HttpTestUser.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What a node tells a load balancer when it starts and stops.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class ReadinessTest {

  @TempDir private Path directory;

  @Test
  void a_stopping_node_is_not_ready_but_still_serves(Vertx vertx) {
    try (TestNetwork network =
        TestNetwork.found(vertx, directory, inPool(Duration.ofSeconds(10), null))) {
      Parley node = ready(network.first());

      Future<Void> closed = node.close();

      assertThat(get(node, "/health/ready").status()).isEqualTo(503);
      assertThat(getForwarded(node, "/node").status()).isEqualTo(200);
      assertThat(closed.isComplete()).isFalse();
      assertThat(node.close()).as("a second call waits for the first").isSameAs(closed);
    }
  }

  @Test
  void a_starting_node_refuses_the_balancer_but_not_for_ever_if_its_peers_are_down(Vertx vertx) {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      network.addNode("b");

      network.stop("b");
      network.stop("first");

      Parley node = network.start("first", inPool(Duration.ofMillis(1), PoolNodes.SECRET));

      Reply refused = getForwarded(node, "/node");
      assertThat(refused.status()).isEqualTo(503);
      assertThat(refused.code()).isEqualTo("not_ready");
      assertThat(get(node, "/health/ready").status()).isEqualTo(503);
      assertThat(get(node, "/node").status()).as("the operator's own request").isEqualTo(200);
      assertThat(getForwarded(ready(node), "/node").status()).isEqualTo(200);
    }
  }

  @Test
  void a_pool_node_without_a_balancer_serves_its_proxy_at_once(Vertx vertx) {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      network.addNode("b");
      network.stop("b");
      network.stop("first");

      Parley node = network.start("first", inPool(Duration.ZERO, PoolNodes.SECRET));

      assertThat(getForwarded(node, "/node").status()).isEqualTo(200);
    }
  }

  @Test
  void a_short_secret_stops_the_start_and_is_not_shown() {
    JsonObject settings = JsonObject.of("http", JsonObject.of("pool_secret", "swordfish"));

    assertThatThrownBy(() -> NodeOptions.fromJson(settings))
        .isInstanceOf(InvalidSettingException.class)
        .hasMessageContaining("http.pool_secret")
        .hasMessageNotContaining("swordfish");
  }
}
