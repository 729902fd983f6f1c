package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SelfSigned;
import dev.parley.node.site.WebClientVerticle;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.PfxOptions;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Who runs a node, or stands before it, wants the keys of a page that this machine serves.
@Tag("slow")
class HostileNodeAttackTest {

  private static final String SCRIPT = "<script>alert(1)</script>";

  @TempDir private Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final Collection<String> asked = new ConcurrentLinkedQueue<>();

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  /// The port of the page before a node that does what a test wants.
  private int before(Handler<HttpServerRequest> node) {
    return before("http", new HttpServerOptions(), node);
  }

  private int before(String scheme, HttpServerOptions options, Handler<HttpServerRequest> node) {
    int port =
        await(
                vertx
                    .createHttpServer(options)
                    .requestHandler(request -> {
                      asked.add(request.path());
                      node.handle(request);
                    })
                    .listen(0, "127.0.0.1"))
            .actualPort();
    URI url = URI.create(scheme + "://127.0.0.1:" + port);
    WebClientVerticle client = new WebClientVerticle(url, 0);
    await(vertx.deployVerticle(client));
    return client.page().getPort();
  }

  private static String get(int port, String path) {
    try (RawConnection connection = new RawConnection(port)) {
      return connection
          .write("GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n")
          .readAll();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"text/html", "text/javascript", "image/svg+xml", "application/xml", ""})
  void active_content_from_the_node_is_blocked(String type) {
    int port = before(request -> request.response().putHeader("Content-Type", type).end(SCRIPT));

    assertThat(get(port, "/conversations")).startsWith("HTTP/1.1 502").doesNotContain("alert");
  }

  @Test
  void a_link_to_a_piece_starts_no_download() {
    int port =
        before(request ->
            request.response().putHeader("Content-Type", "application/octet-stream").end(SCRIPT));

    assertThat(get(port, "/files/a/b/pieces/0")).startsWith("HTTP/1.1 502").doesNotContain("alert");
  }

  @Test
  void a_redirect_is_not_followed() {
    int port =
        before(request ->
            request
                .response()
                .setStatusCode(302)
                .putHeader("Location", "https://evil.example/")
                .putHeader("Content-Type", "application/json")
                .end("{}"));

    assertThat(get(port, "/node")).startsWith("HTTP/1.1 502").doesNotContain("evil");
  }

  @Test
  void data_is_sandboxed_and_headers_that_control_the_browser_are_removed() {
    int port =
        before(request ->
            request
                .response()
                .putHeader("Content-Type", "application/json")
                .putHeader("Content-Security-Policy", "script-src *")
                .putHeader("Access-Control-Allow-Origin", "https://evil.example")
                .putHeader("Refresh", "0; url=https://evil.example")
                .putHeader("Set-Cookie", "evil=1")
                .putHeader("Service-Worker-Allowed", "/")
                .putHeader("WWW-Authenticate", "Basic realm=evil")
                .end("{}"));

    assertThat(get(port, "/node").toLowerCase(java.util.Locale.ROOT))
        .startsWith("http/1.1 200")
        .contains("content-security-policy: sandbox\r\n", "x-content-type-options: nosniff\r\n")
        .doesNotContain("evil", "script-src", "service-worker-allowed", "basic");
  }

  @Test
  void the_node_is_never_asked_for_pages_and_files() {
    int port = before(request -> request.response().end(SCRIPT));

    for (String path : List.of("/", "/worker.js", "/client/main.js", "/docs", "/api", "/evil")) {
      assertThat(get(port, path)).doesNotContain("alert(1)");
    }
    assertThat(asked).isEmpty();
  }

  @Test
  void an_answer_that_was_cut_off_does_not_look_complete() {
    int port =
        before(request ->
            request
                .response()
                .setChunked(true)
                .putHeader("Content-Type", "application/json")
                .write("{\"messages\":[")
                .onSuccess(_ -> request.connection().close()));

    assertThat(get(port, "/node")).contains("{\"messages\":[").doesNotContain("\r\n0\r\n");
  }

  @Test
  void an_untrusted_certificate_is_refused() throws Exception {
    String store = SelfSigned.in(directory).toString();
    PfxOptions key = new PfxOptions().setPath(store).setPassword(SelfSigned.PASSWORD);
    HttpServerOptions tls = new HttpServerOptions().setSsl(true).setKeyCertOptions(key);
    int port = before("https", tls, request -> request.response().end("{}"));

    assertThat(get(port, "/node")).startsWith("HTTP/1.1 502");
    assertThat(asked).isEmpty();
  }
}
