package dev.parley.node.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.http.FaultyStore;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.api.OtherNode;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// CORS headers for pages of other origins.
class CorsTest {

  private static final String PEER = "16Uiu2HAmQBvUdUdLK1otajx95jwuMdBa8GhFLtm8sf3nychNusBJ";

  @AutoClose
  private static final HttpTestNode node =
      HttpTestNode.with(
          new FaultyStore(),
          OptionsEditor.with(
              HttpTestNode.options(),
              "corsOrigins",
              List.of("https://chat.example"),
              "otherNodes",
              List.of(OtherNode.parse("https://B.example:443/chat#" + PEER))));

  @Test
  void a_preflight_names_what_a_page_may_send() {
    Reply reply = preflight("https://chat.example");

    assertThat(reply.status()).isEqualTo(204);
    assertThat(reply.header("access-control-allow-origin")).isEqualTo("https://chat.example");
    assertThat(reply.header("access-control-allow-methods")).contains("GET");
    assertThat(reply.header("access-control-allow-headers")).contains("X-Sig-Version");
    assertThat(reply.header("vary")).containsIgnoringCase("origin");
  }

  @Test
  void a_preflight_is_answered_for_paths_that_do_not_exist_so_that_pages_can_read_the_error() {
    Reply preflight = preflight("https://chat.example", "/conversation");

    assertThat(preflight.status()).isEqualTo(204);
    assertThat(preflight.header("access-control-allow-headers")).contains("If-None-Match");
    Map<String, String> origin = Map.of("Origin", "https://chat.example");
    Reply missing = new HttpTestUser(node).call("GET", "/conversation", null, origin);
    assertThat(missing.status()).isEqualTo(404);
    assertThat(missing.header("access-control-allow-origin")).isEqualTo("https://chat.example");
    assertThat(missing.header("access-control-expose-headers")).contains("etag");
  }

  @Test
  void a_page_varies_by_origin_and_by_encoding() {
    Map<String, String> packed = Map.of("Accept-Encoding", "gzip");

    assertThat(new HttpTestUser(node).call("GET", "/openapi.json", null, packed).header("vary"))
        .isEqualTo("accept-encoding, origin");
  }

  @Test
  void the_sandboxed_reference_can_read_the_description_whatever_origins_are_allowed() {
    Map<String, String> sandboxed = Map.of("Origin", "null");
    Reply page = new HttpTestUser(node).call("GET", "/api", null, Map.of());
    Reply description = new HttpTestUser(node).call("GET", "/openapi.json", null, sandboxed);

    assertThat(page.header("content-security-policy")).contains("sandbox allow-scripts");
    assertThat(description.header("access-control-allow-origin")).isEqualTo("*");
  }

  @Test
  void the_page_of_a_node_in_the_setting_is_allowed_and_clients_are_told_of_that_node() {
    Reply reply =
        new HttpTestUser(node).call("GET", "/node", null, Map.of("Origin", "https://b.example"));

    assertThat(reply.header("access-control-allow-origin")).isEqualTo("https://b.example");
    assertThat(new JsonObject(reply.body()).getJsonArray("other_nodes"))
        .containsExactly(JsonObject.of("url", "https://B.example:443/chat", "peer_id", PEER));
  }

  @Test
  void a_page_of_another_origin_is_not_allowed() {
    assertThat(preflight("https://evil.example").header("access-control-allow-origin")).isNull();
  }

  private static Reply preflight(String origin) {
    return preflight(origin, "/conversations");
  }

  private static Reply preflight(String origin, String path) {
    return HttpTestUser.exchange(
        HttpRequest.newBuilder(URI.create(node.url(path)))
            .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
            .header("Origin", origin)
            .header("Access-Control-Request-Method", "GET")
            .build());
  }
}
