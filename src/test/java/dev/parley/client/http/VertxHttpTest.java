package dev.parley.client.http;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.KeepAliveProbe;
import dev.parley.Wait;
import dev.parley.client.ClientOptions;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class VertxHttpTest {

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  @Test
  void closing_ends_although_a_request_has_left_its_connection_attempt_behind() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      URI node = URI.create("https://127.0.0.1:" + silent.getLocalPort());
      ClientOptions options =
          ClientOptions.of(node, SigningKey.random())
              .withTimeouts(Wait.LIMIT, Duration.ofMillis(100));
      VertxHttp http = new VertxHttp(vertx, options, new NodeList(options.nodes()));
      // A second attempt keeps the node's connection pool in use.
      http.transfer(node, "GET", "/node", Map.of(), null);
      assertThat(failure(http.open(node, "/events", Map.of(), Duration.ZERO)))
          .isInstanceOf(TimeoutException.class);

      await(http.close());
    }
  }

  @Test
  @Tag("slow")
  void an_idle_connection_is_closed_before_the_node_would_close_it() throws IOException {
    try (KeepAliveProbe node = new KeepAliveProbe()) {
      ClientOptions options = ClientOptions.of(node.url(), SigningKey.random());
      VertxHttp http = new VertxHttp(vertx, options, new NodeList(options.nodes()));
      http.send(node.url(), "GET", "/node", Map.of(), null);

      node.assertClientClosesFirst();

      await(http.close());
    }
  }
}
