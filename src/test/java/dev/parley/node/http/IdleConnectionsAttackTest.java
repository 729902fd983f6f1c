package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.http.server.HttpLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// One client opens as many connections as it can, and leaves them idle.
class IdleConnectionsAttackTest {

  private static final String REQUEST = "GET /health/live HTTP/1.1\r\nhost: localhost\r\n\r\n";

  private final FaultyStore store = new FaultyStore();
  private final List<RawConnection> open = new ArrayList<>();

  private static HttpOptions atMost(int connections, int ofAddress) {
    return HttpTestNode.options()
        .withInstances(1)
        .withLimits(HttpLimits.defaults().withConnections(connections, ofAddress));
  }

  private void open(HttpTestNode node, int count) {
    for (int i = 0; i < count; i++) {
      open.add(new RawConnection(node.port()));
    }
  }

  @AfterEach
  void closeAll() {
    open.forEach(RawConnection::close);
  }

  @Test
  void the_oldest_idle_connections_are_evicted_and_everybody_is_served() {
    try (HttpTestNode node = HttpTestNode.with(store, atMost(20, 20))) {
      open(node, 100);

      assertThat(open.get(99).write(REQUEST).readAnswer()).startsWith("HTTP/1.1 200");
      assertThat(open.get(0).readAll()).isEmpty();
      assertThat(new HttpTestUser(node).call("GET", "/node", null, Map.of()).status())
          .isEqualTo(200);
      assertThat(node.meters.get("parley.http.connections").gauge().value())
          .isLessThanOrEqualTo(20);
    }
  }

  @Test
  void one_address_has_a_limit_of_its_own() {
    try (HttpTestNode node = HttpTestNode.with(store, atMost(1_000, 20))) {
      open(node, 100);

      assertThat(open.get(99).write(REQUEST).readAnswer()).startsWith("HTTP/1.1 200");
      assertThat(open.get(0).readAll()).isEmpty();
    }
  }

  @Test
  void all_connections_of_a_trusted_proxy_are_kept() {
    try (HttpTestNode node =
        HttpTestNode.with(
            store, OptionsEditor.with(atMost(1_000, 20), "trustForwardedFor", true))) {
      open(node, 100);

      assertThat(open)
          .allSatisfy(
              one -> assertThat(one.write(REQUEST).readAnswer()).startsWith("HTTP/1.1 200"));
    }
  }

  @Test
  void a_connection_that_waits_for_its_answer_is_not_evicted() {
    try (HttpTestNode node = HttpTestNode.with(store, atMost(10, 10))) {
      HttpTestUser alice = new HttpTestUser(node);
      String path = "/identity/" + alice.address();
      StringBuilder request = new StringBuilder("GET " + path + " HTTP/1.1\r\nhost: localhost\r\n");
      alice
          .requestHeaders("GET", path, "", alice.ts)
          .forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
      store.hold();
      open(node, 1);
      open.get(0).write(request + "\r\n");
      await().until(() -> store.held() == 1);
      open(node, 50);
      assertThat(open.get(50).write(REQUEST).readAnswer()).startsWith("HTTP/1.1 200");

      store.release();
      assertThat(open.get(0).readAnswer()).startsWith("HTTP/1.1 404");
    }
  }

  @Test
  void a_connection_is_idle_again_after_a_request_with_expect_continue() {
    try (HttpTestNode node = HttpTestNode.with(store, atMost(1, 1))) {
      String request =
          HttpProtocolTest.rawSend(
              new HttpTestUser(node), new HttpTestUser(node), "hi", "expect: 100-continue\r\n");
      open(node, 1);
      assertThat(open.get(0).write(request).readAnswer()).startsWith("HTTP/1.1 100");
      assertThat(open.get(0).readAnswer()).startsWith("HTTP/1.1 202");
      open(node, 1);

      assertThat(open.get(1).write(REQUEST).readAnswer()).startsWith("HTTP/1.1 200");
    }
  }
}
