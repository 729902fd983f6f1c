package dev.parley.http;

import dev.parley.Programs;
import dev.parley.http.server.RateLimit;
import dev.parley.node.ParleyOptions;
import dev.parley.node.PrivateNetwork;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The engine of the web client with a local node and two private networks. Its tests are written
 * for Node.js.
 */
@Tag("slow")
@Order(1)
class WebClientTest {

  private static final Path TESTS = Path.of("src", "test", "web", "run.mjs");

  @TempDir private Path data;

  @Test
  void people_talk_in_groups_on_several_devices_and_without_a_connection() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (TestNode node = TestNode.withStore(data.resolve("local"));
        MovableClockNode movable = new MovableClockNode(data.resolve("movable"));
        PrivateNetwork network =
            PrivateNetwork.found(
                vertx,
                data,
                options ->
                    options.withHttp(options.http().withRates(RateLimit.OFF, RateLimit.OFF)));
        PrivateNetwork second =
            PrivateNetwork.found(vertx, data.resolve("lost"), WebClientTest::calm);
        PrivateNetwork twoNodes =
            PrivateNetwork.found(vertx, data.resolve("two"), WebClientTest::calm)) {
      twoNodes.addNode("second");
      ProcessBuilder tests = new ProcessBuilder("node", TESTS.toString());
      tests.environment().put("PARLEY_NODES", node.url(""));
      tests.environment().put("PARLEY_FIRST_LINK", network.first().firstLink().url());
      tests.environment().put("PARLEY_TWO_NODES_LINK", twoNodes.first().firstLink().url());
      tests.environment().putAll(movable.environment());
      tests.environment().put("PARLEY_SECOND_LINK", second.first().firstLink().url());
      Programs.run(tests);
    } finally {
      TestNode.await(vertx.close());
    }
  }

  /** The two nodes are idle during most of the tests, so they compare their records rarely. */
  private static ParleyOptions calm(ParleyOptions options) {
    return options
        .withHttp(options.http().withRates(RateLimit.OFF, RateLimit.OFF))
        .withNetwork(options.network().withSyncInterval(Duration.ofSeconds(3)));
  }
}
