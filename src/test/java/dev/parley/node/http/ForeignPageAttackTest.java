package dev.parley.node.http;

import static dev.parley.node.http.FakeNetwork.equalAt;
import static dev.parley.node.http.FakeNetwork.id;
import static dev.parley.node.http.FakeNetwork.peer;
import static dev.parley.node.http.FakeNetwork.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.http.HttpTestUser.Reply;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A web page asks the node on its visitor's machine for its peers.
class ForeignPageAttackTest {

  @AutoClose
  private final HttpTestNode node =
      HttpTestNode.with(
          new FaultyStore(),
          OptionsEditor.with(HttpTestNode.optionsWithMetrics(), "corsOrigins", List.of("*")));

  @Test
  void pages_of_other_origins_do_not_read_metrics() {
    Reply metrics =
        HttpTestUser.exchange(
            node.operations("/metrics").header("Origin", "https://evil.example").build());

    assertThat(metrics.header("access-control-allow-origin")).isNull();
    assertThat(metrics.header("cross-origin-resource-policy")).isEqualTo("same-origin");
  }

  @Test
  void pages_of_other_origins_get_node_info_without_the_peers() {
    node.network().says(state(false, peer(id(1), true, List.of(), equalAt(1))));
    for (String origin : List.of("https://evil.example", "null", "http://127.0.0.1:1")) {
      Reply reply = get("/node", origin);
      JsonObject network = reply.json().getJsonObject("network");
      assertThat(reply.header("access-control-allow-origin")).isEqualTo("*");
      assertThat(network.getBoolean("catching_up")).isFalse();
      assertThat(network.getJsonArray("peers").getJsonObject(0).fieldNames())
          .containsExactly("sync");
    }
  }

  private Reply get(String path, String origin) {
    return new HttpTestUser(node).call("GET", path, null, Map.of("Origin", origin));
  }
}
