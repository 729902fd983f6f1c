package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Access;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The web client is alone on its origin, and runs nothing but its own scripts.
class PagePolicyTest {

  private static final Pattern FILE = Pattern.compile("(?:href|src)=\"(client/[^\"]+)\"");

  @AutoClose
  private static final HttpTestNode node =
      HttpTestNode.with(new FaultyStore(), HttpTestNode.options());

  @Test
  void the_client_policy_allows_only_own_scripts_and_requires_trusted_types() {
    Reply page = get("/", Map.of());

    assertThat(page.header("content-security-policy"))
        .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
        .contains("require-trusted-types-for 'script'")
        .doesNotContain("unsafe", "sandbox");
    assertThat(page.body()).doesNotContainPattern("<script(?![^>]* src=)").doesNotContain("style=");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/worker.js"})
  void the_client_may_connect_to_other_nodes_without_tls_only_on_loopback(String path)
      throws Exception {
    assertThat(get(path, Map.of()).header("content-security-policy"))
        .contains("connect-src 'self' https: http://127.0.0.1:*");

    try (HttpTestNode open =
            HttpTestNode.with(new FaultyStore(), HttpTestNode.options().withAccess(Access.OPEN));
        Socket socket = new Socket("127.0.0.1", URI.create(open.url("/")).getPort())) {
      String request = "HEAD " + path + " HTTP/1.1\r\nHost: a.example\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
          .contains("connect-src 'self' https:")
          .doesNotContain("http://127.0.0.1");
    }
  }

  @Test
  void the_client_may_play_its_own_media_and_ask_for_what_calls_need() {
    Reply page = get("/", Map.of());

    assertThat(page.header("content-security-policy")).contains("media-src 'self' blob:;");
    assertThat(page.header("permissions-policy"))
        .isEqualTo(
            "microphone=(self), camera=(self), display-capture=(self), screen-wake-lock=(self), geolocation=()");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/docs",
        "/docs/build/client",
        "/api",
        "/api/try.js",
        "/openapi.json",
        "/style.css",
        "/favicon.svg",
        "/node",
        "/metrics",
        "/health/ready",
        "/conversations",
        "/nothing"
      })
  void all_other_pages_are_sandboxed(String path) {
    Reply reply = get(path, Map.of());

    assertThat(reply.header("content-security-policy"))
        .contains("sandbox")
        .doesNotContain("allow-same-origin");
    assertThat(reply.header("x-content-type-options")).isEqualTo("nosniff");
    assertThat(reply.header("referrer-policy")).isEqualTo("no-referrer");
  }

  @Test
  void a_cached_copy_of_the_page_is_never_confirmed() {
    String tag = get("/", Map.of()).header("etag");

    assertThat(get("/", Map.of("If-None-Match", tag)).status()).isEqualTo(200);
  }

  @Test
  void a_cached_worker_is_confirmed_only_by_its_current_tag() {
    String tag = get("/worker.js", Map.of()).header("etag");
    Reply again = get("/worker.js", Map.of("If-None-Match", tag));

    // The tag may have rotated between the two requests.
    assertThat(again.status()).isEqualTo(again.header("etag").equals(tag) ? 304 : 200);
    for (String planted : List.of("*", "\"other\"")) {
      assertThat(get("/worker.js", Map.of("If-None-Match", planted)).status()).isEqualTo(200);
    }
    assertThat(
            get("/worker.js", Map.of("If-Modified-Since", "Fri, 01 Jan 2100 00:00:00 GMT"))
                .status())
        .isEqualTo(200);
  }

  @Test
  void a_not_modified_answer_keeps_the_policy() {
    Reply page = get("/docs", Map.of());
    Reply again = get("/docs", Map.of("If-None-Match", page.header("etag")));

    assertThat(again.status()).isEqualTo(304);
    assertThat(again.header("content-security-policy"))
        .isEqualTo(page.header("content-security-policy"));
  }

  @Test
  void files_with_a_hash_in_their_name_are_cached_for_a_year() {
    Matcher files = FILE.matcher(get("/", Map.of()).body());
    for (String path : files.results().map(file -> "/" + file.group(1)).toList()) {
      Reply file = get(path, Map.of());
      assertThat(file.status()).as(path).isEqualTo(200);
      boolean isHashed = path.matches(".*-[0-9A-Z]{8}\\..*");
      assertThat(file.header("cache-control").contains("immutable")).as(path).isEqualTo(isHashed);
    }
  }

  @Test
  void any_service_worker_request_gets_the_worker_of_the_client() {
    Reply worker = get("/worker.js", Map.of());

    for (String path : List.of("/", "/docs", "/sw.js", "/left/behind.js")) {
      Reply reply = get(path, Map.of("Service-Worker", "script"));
      assertThat(reply.body()).as(path).isEqualTo(worker.body());
      assertThat(reply.header("service-worker-allowed")).isEqualTo("/");
      assertThat(reply.header("content-type")).startsWith("text/javascript");
    }
  }

  private static Reply get(String path, Map<String, String> headers) {
    return new HttpTestUser(node).call("GET", path, null, headers);
  }
}
