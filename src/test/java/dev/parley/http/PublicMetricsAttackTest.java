package dev.parley.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.http.TestUser.Reply;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A stranger asks the API's port for the metrics. */
class PublicMetricsAttackTest {

  @Test
  void a_node_behind_a_proxy_serves_its_probes_but_no_metrics() {
    HttpOptions options = TestNode.options().withTrustForwardedFor(true);
    try (TestNode node = TestNode.with(new FaultyStore(), options)) {
      Reply metrics = get(node, "/metrics", Map.of());

      assertThat(metrics.status()).isEqualTo(404);
      assertThat(metrics.json().getString("detail")).contains("http.metrics_listen");
      assertThat(get(node, "/health/ready", Map.of()).status()).isEqualTo(200);
    }
  }

  @Test
  void a_proxy_that_the_node_does_not_know_of_gets_no_metrics() {
    try (TestNode node = TestNode.with(new FaultyStore(), TestNode.options())) {
      assertThat(get(node, "/metrics", Map.of("X-Forwarded-For", "203.0.113.9")).status())
          .isEqualTo(404);
      assertThat(get(node, "/metrics", Map.of()).status()).isEqualTo(200);
    }
  }

  @Test
  void another_machine_gets_no_metrics() throws SocketException {
    Optional<InetAddress> outside =
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .filter(ip -> ip instanceof Inet4Address && !ip.isLoopbackAddress())
            .findFirst();
    assumeTrue(outside.isPresent());
    try (TestNode node =
        TestNode.with(new FaultyStore(), TestNode.options().listenOn("0.0.0.0", 0))) {
      URI uri = URI.create("http://" + outside.get().getHostAddress() + ":" + node.port());

      assertThat(
              TestUser.exchange(HttpRequest.newBuilder(uri.resolve("/metrics")).build()).status())
          .isEqualTo(404);
      assertThat(get(node, "/metrics", Map.of()).status()).isEqualTo(200);
    }
  }

  private static Reply get(TestNode node, String path, Map<String, String> headers) {
    return new TestUser(node).call("GET", path, null, headers);
  }
}
