package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.http.HttpTestUser.Reply;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A stranger asks for the metrics. Through a plain proxy, the request looks like a local one.
class PublicMetricsAttackTest {

  @Test
  void the_port_of_the_api_serves_the_probes_but_no_metrics() {
    for (HttpOptions options : List.of(HttpTestNode.options(), HttpTestNode.optionsWithMetrics())) {
      try (HttpTestNode node = HttpTestNode.with(new FaultyStore(), options)) {
        Reply metrics = get(node, "/metrics");

        assertThat(metrics.status()).isEqualTo(404);
        assertThat(metrics.json().getString("detail")).contains("http.metrics_listen");
        assertThat(get(node, "/health/live").status()).isEqualTo(200);
        assertThat(get(node, "/health/ready").status()).isEqualTo(200);
      }
    }
  }

  @Test
  void only_the_probe_beside_the_metrics_names_peers() {
    String peer = FakeNetwork.id(1);
    List<Warning> warnings = List.of(new Warning(Warning.Code.WRONG_PEER, peer + " has changed"));
    NetworkState state =
        new NetworkState(
            List.of(),
            false,
            List.of(),
            List.of(),
            NetworkState.Gossip.NONE,
            NetworkState.Sync.NONE,
            new NetworkState.Discovery(
                0, 0, "off", false, warnings, List.of(), List.of(), Map.of(), List.of()),
            NetworkState.Files.NONE,
            NetworkState.Received.NONE);
    try (HttpTestNode node =
        HttpTestNode.with(new FaultyStore(), HttpTestNode.optionsWithMetrics())) {
      node.network().says(state);

      assertThat(get(node, "/health/ready").body()).contains("wrong_peer").doesNotContain(peer);
      assertThat(HttpTestUser.exchange(node.operations("/health/ready").build()).body())
          .contains(peer);
    }
  }

  @Test
  void a_listener_on_loopback_refuses_dns_rebinding_also_if_the_api_is_behind_a_proxy()
      throws IOException {
    HttpOptions options =
        OptionsEditor.with(HttpTestNode.optionsWithMetrics(), "trustForwardedFor", true);
    try (HttpTestNode node = HttpTestNode.with(new FaultyStore(), options);
        Socket socket = new Socket("127.0.0.1", node.operationsPort())) {
      String request = "GET /metrics HTTP/1.0\r\nHost: evil.example\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));

      assertThat(socket.getInputStream()).asString(StandardCharsets.UTF_8).contains("foreign_page");
      assertThat(node.metrics().status()).isEqualTo(200);
    }
  }

  private static Reply get(HttpTestNode node, String path) {
    return new HttpTestUser(node).call("GET", path, null, Map.of());
  }
}
