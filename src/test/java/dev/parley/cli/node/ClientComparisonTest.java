package dev.parley.cli.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.Shell;
import dev.parley.cli.Shell.Result;
import dev.parley.node.Parley;
import dev.parley.node.http.WebClientVerticle;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.RandomRecords;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that serves the web client of this program, and may change something on the way. */
@Tag("slow")
class ClientComparisonTest {

  private static final NodeId NODE = new RandomRecords(1).message().signed().origin();

  private final Vertx vertx = Vertx.vertx();
  private final WebClientVerticle honest =
      new WebClientVerticle(URI.create("http://127.0.0.1:1"), 0);
  private final HttpClient http = vertx.createHttpClient();
  private String version = Parley.version();

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  /** Compares with a node that may change the headers and the content of each file. */
  private Result verify(
      BiFunction<HttpServerRequest, HttpServerResponse, String> change, String... more) {
    await(vertx.deployVerticle(honest));
    int port =
        await(
                vertx
                    .createHttpServer()
                    .requestHandler(request -> serve(request, change))
                    .listen(0, "127.0.0.1"))
            .actualPort();
    String[] words = new String[3 + more.length];
    System.arraycopy(more, 0, words, 3, more.length);
    words[0] = "verify";
    words[1] = "--client";
    words[2] = "http://127.0.0.1:" + port;
    return new Shell().run(words);
  }

  private void serve(
      HttpServerRequest request, BiFunction<HttpServerRequest, HttpServerResponse, String> change) {
    HttpServerResponse response = request.response();
    if (request.path().equals("/node")) {
      JsonObject node = new JsonObject().put("peer_id", NODE.toString()).put("version", version);
      node.put("addresses", new JsonArray()).put("protocol", "p2p-mes-1");
      response.end(node.put("limits", new JsonObject()).encode());
      return;
    }
    http.request(HttpMethod.GET, honest.page().getPort(), "127.0.0.1", request.uri())
        .compose(call -> call.send())
        .compose(
            answer -> {
              response.headers().setAll(answer.headers());
              return answer.body();
            })
        .onSuccess(
            body -> {
              String added = change.apply(request, response);
              Buffer content = body.copy().appendString(added);
              response.headers().remove("content-length");
              response.end(content);
            });
  }

  @Test
  void an_honest_node_serves_the_same_web_client() {
    Result result = verify((request, response) -> "");

    assertThat(result.code()).as(result.out() + result.err()).isZero();
    assertThat(result.lines()).singleElement().asString().startsWith("the same: all ");
  }

  @Test
  void a_changed_script_and_a_changed_policy_are_named() {
    Result result =
        verify(
            (request, response) -> {
              if (request.path().equals("/")) {
                response.putHeader("Content-Security-Policy", "script-src *");
                response.putHeader("Refresh", "9; url=https://evil.example");
              }
              return request.path().endsWith("worker.js") ? "evil()" : "";
            });

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.lines())
        .containsExactly(
            "/ has another header content-security-policy: script-src *",
            "/ has another header refresh: 9; url=https://evil.example",
            "/worker.js has other content",
            "not the same: 3 differences");
  }

  @ParameterizedTest
  @CsvSource({
    "/, Sec-Fetch-Dest, document",
    "/, Sec-Fetch-Dest, empty",
    "/, Accept, text/html",
    "/worker.js, Sec-Fetch-Dest, serviceworker",
    "/worker.js, User-Agent, Mozilla",
    "/client/main-, Sec-Fetch-Dest, script",
    "/client/main-, Accept-Encoding, 'gzip, deflate, br'",
    "/, Sec-CH-UA-Mobile, ?0",
    "/client/style-, Sec-Fetch-Dest, style"
  })
  void a_file_that_is_changed_only_for_browsers_is_named(String path, String header, String value) {
    Result result =
        verify(
            (request, response) -> {
              boolean isBrowser = String.valueOf(request.getHeader(header)).startsWith(value);
              return isBrowser && request.path().startsWith(path) ? "evil()" : "";
            });

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.lines().get(0)).startsWith(path).endsWith(" has other content");
  }

  @Test
  void another_version_explains_a_difference() {
    version = "99.0";

    Result text = verify((request, response) -> request.path().equals("/") ? "<!-- new -->" : "");

    assertThat(text.code()).isEqualTo(1);
    assertThat(text.out()).contains("The node runs Parley 99.0 and this is " + Parley.version());
  }

  @Test
  void scripts_read_the_result_as_json() {
    Result result = verify((request, response) -> request.path().equals("/") ? " " : "", "--json");

    JsonObject difference = new JsonObject(result.lines().get(0));
    assertThat(difference.getString("path")).isEqualTo("/");
    assertThat(new JsonObject(result.lines().get(1)).getInteger("differences")).isOne();
  }
}
