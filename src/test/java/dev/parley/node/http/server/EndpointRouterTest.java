package dev.parley.node.http.server;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.RawConnection;
import dev.parley.node.http.request.Endpoint;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which endpoint the router finds for a request.
class EndpointRouterTest {

  private static Vertx vertx;
  private static int port;

  @BeforeAll
  static void start() {
    vertx = Vertx.vertx();
    Router router =
        EndpointRouter.forServer(
            vertx, List.of(Endpoint.values()), routed -> routed.routing().end(describe(routed)));
    port =
        await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1")).actualPort();
  }

  @AfterAll
  static void stop() {
    await(vertx.close());
  }

  @Test
  void every_path_template_matches_its_endpoint() {
    for (Endpoint endpoint : Endpoint.values()) {
      String path = endpoint.template().replaceAll("\\{\\w+}", "some");

      assertThat(found(endpoint.method() + " " + path)).startsWith(endpoint + " ");
    }
  }

  @Test
  void parameters_are_decoded_once() {
    assertThat(found("GET /identity/%61%2Fb")).isEqualTo("IDENTITY a/b");
    assertThat(found("GET /identity/%2561")).isEqualTo("IDENTITY %61");
    assertThat(found("GET /identity/a+b")).isEqualTo("IDENTITY a+b");
    assertThat(found("GET /docs/run/tls")).isEqualTo("DOCS_PAGE run/tls");
  }

  @Test
  void the_query_cannot_replace_a_parameter_of_the_path() {
    assertThat(found("GET /identity/a?address=b")).isEqualTo("IDENTITY a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node",
        "*",
        "/x",
        "/docs//",
        "/docs/a",
        "/docs/a/b/c",
        "//",
        "/dialogs/a",
        "/node/",
        "//node",
        "/./node",
        "/identity/../node",
        "/identity/%2e%2E/node",
        "/identity/a/",
        "/identity//a",
        "/identity%2Fa",
        "/node;x"
      })
  void other_paths_do_not_match(String path) {
    assertThat(found("GET " + path)).isEqualTo("404");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/%", "/identity/%zz", "/identity/%ff", "/identity/a?b=%", "/identity/a?%zz"})
  void invalid_escapes_reach_the_handler_as_errors(String target) {
    assertThat(found("GET " + target)).isEqualTo("400");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a b",
        "%",
        "a%",
        "a%4",
        "a%zz",
        "[",
        "[::1",
        "a:b",
        "a:99999999999",
        "\u00ff",
        "a\u00ff:1"
      })
  void an_invalid_host_reaches_the_handler_as_an_error(String host) {
    assertThat(found("GET /node", host)).isEqualTo("400");
  }

  @Test
  void a_wrong_method_finds_the_allowed_ones() {
    assertThat(found("POST /node")).isEqualTo("GET, HEAD, OPTIONS");
    assertThat(found("GET /identity")).isEqualTo("PUT, OPTIONS");
  }

  private static String describe(RoutedRequest routed) {
    if (routed.error() != null) {
      return Integer.toString(routed.error().code().status());
    }
    return routed.endpoint() == null
        ? routed.allow()
        : routed.endpoint() + " " + routed.parameter();
  }

  private static String found(String request) {
    return found(request, "localhost");
  }

  private static String found(String request, String host) {
    try (RawConnection connection = new RawConnection(port)) {
      String answer =
          connection
              .write(request + " HTTP/1.1\r\nhost: " + host + "\r\nconnection: close\r\n\r\n")
              .readAll();
      assertThat(answer).startsWith("HTTP/1.1 200");
      return answer.substring(answer.indexOf("\r\n\r\n") + 4);
    }
  }
}
