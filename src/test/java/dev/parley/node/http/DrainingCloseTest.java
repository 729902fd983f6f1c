package dev.parley.node.http;

import static dev.parley.Wait.await;

import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.config.NodeOptions;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DrainingCloseTest {

  /// The command does this on SIGTERM, and so may a program that embeds a node.
  @Test
  void closing_vertx_after_a_drain_completes(@TempDir Path data) {
    Vertx vertx = Vertx.vertx();
    NodeOptions options =
        PoolNodes.inPool(Duration.ofMillis(10), null).apply(TestNetwork.options(data));
    Parley node = PoolNodes.ready(await(Parley.create(vertx, options)));

    await(node.close().eventually(vertx::close), Duration.ofMinutes(2));
  }
}
