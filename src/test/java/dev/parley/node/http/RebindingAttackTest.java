package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Access;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A web page calls the node on its visitor's machine, also by a name that leads there.
class RebindingAttackTest {

  @AutoClose
  private static final HttpTestNode local =
      HttpTestNode.with(new FaultyStore(), HttpTestNode.options());

  @AutoClose
  private static final HttpTestNode proxied =
      HttpTestNode.with(
          new FaultyStore(), OptionsEditor.with(HttpTestNode.options(), "trustForwardedFor", true));

  @Test
  void a_rebound_host_name_is_refused() {
    for (String host : List.of("evil.example", "evil.example:3000", "127.0.0.1.evil.example")) {
      assertThat(head(local, host)).as(host).startsWith("HTTP/1.1 403");
    }
    for (String host : List.of("127.0.0.1", "localhost:" + local.port(), "[::1]:3000")) {
      assertThat(head(local, host)).as(host).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void a_local_node_refuses_what_a_proxy_forwards_and_says_how_to_serve_it() {
    for (String header : List.of("Forwarded", "X-Forwarded-For", "X-Real-IP")) {
      Reply refused = get("/node", Map.of(header, "192.0.2.1"));
      assertThat(refused.code()).as(header).isEqualTo("foreign_page");
      assertThat(refused.body()).contains("--private", "--open");
    }
    assertThat(head(local, "node.example")).contains("--private", "--open");
  }

  @Test
  void a_private_node_on_loopback_accepts_any_host_name(@TempDir Path directory) {
    HttpOptions options = HttpTestNode.options().withAccess(Access.PRIVATE);
    try (HttpTestNode node = HttpTestNode.withStore(directory, options)) {
      assertThat(head(node, "node.example")).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void behind_a_proxy_any_host_name_is_accepted() {
    assertThat(head(proxied, "node.example")).startsWith("HTTP/1.1 200");
  }

  @Test
  void behind_a_proxy_that_is_not_configured_the_error_names_the_setting() {
    for (String header : List.of("Origin", "X-Forwarded-Host")) {
      Reply refused = get("/node", Map.of(header, "https://chat.example.org"));
      assertThat(refused.json().getString("detail")).as(header).contains("http.url");
    }
  }

  @Test
  void foreign_origins_are_refused_and_local_ones_are_served() {
    for (String origin : List.of("https://evil.example", "http://127.0.0.1.evil.example", "null")) {
      assertThat(get("/node", Map.of("Origin", origin)).code()).isEqualTo("foreign_page");
    }
    Reply own = get("/node", Map.of("Origin", "http://localhost:5173"));
    assertThat(own.status()).isEqualTo(200);
    assertThat(own.header("access-control-allow-origin")).isEqualTo("http://localhost:5173");
  }

  @Test
  void the_sandboxed_reference_is_recognized_by_its_embedded_code() {
    String page = get("/api", Map.of()).body();
    String code = page.replaceAll("(?s).*data-code=\"([^\"]+)\".*", "$1");

    assertThat(get("/node", Map.of("Origin", "null", "X-Page-Code", code)).status()).isEqualTo(200);
    assertThat(get("/node", Map.of("Origin", "null", "X-Page-Code", "guess")).status())
        .isEqualTo(403);
  }

  private static Reply get(String path, Map<String, String> headers) {
    return new HttpTestUser(local).call("GET", path, null, headers);
  }

  private static String head(HttpTestNode node, String host) {
    try (RawConnection connection = new RawConnection(node.port())) {
      return connection.write("GET /node HTTP/1.1\r\nHost: " + host + "\r\n\r\n").readAnswer();
    }
  }
}
