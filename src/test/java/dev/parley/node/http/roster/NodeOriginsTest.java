package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.http.HttpTestUser;
import io.vertx.core.Vertx;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeOriginsTest {

  @TempDir private Path directory;

  @Test
  void a_node_that_restricts_origins_allows_the_page_of_another_node_of_its_network() {
    Vertx vertx = Vertx.vertx();
    try (TestNetwork network =
        TestNetwork.found(
            vertx,
            directory,
            options ->
                options.withHttp(
                    OptionsEditor.with(
                        options.http(), "corsOrigins", List.of("https://a.example"))))) {
      String second = TestNetwork.url(network.addNode("second")).toString();

      await().until(() -> second.equals(allowed(network.first(), second)));
      assertThat(allowed(network.first(), "http://127.0.0.1:1")).isNull();
    } finally {
      await(vertx.close());
    }
  }

  private static String allowed(Parley node, String origin) {
    HttpRequest.Builder request = HttpRequest.newBuilder(TestNetwork.url(node).resolve("/node"));
    return HttpTestUser.exchange(request.header("Origin", origin).build())
        .header("access-control-allow-origin");
  }
}
