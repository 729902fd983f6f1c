package dev.parley.client.http;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.http.HttpTransport.Http;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A piece of a file may take longer than a request, as long as its bytes keep coming.
@Tag("slow")
class SlowTransferTest {

  private static final long REQUEST_MS = 3_000;

  private final Vertx vertx = Vertx.vertx();
  private URI node;

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  private Http clientOf(Handler<HttpServerRequest> server, boolean isBlocking) {
    int port =
        await(vertx.createHttpServer().requestHandler(server).listen(0, "127.0.0.1")).actualPort();
    node = URI.create("http://127.0.0.1:" + port);
    Duration timeout = Duration.ofMillis(REQUEST_MS);
    ClientOptions options =
        ClientOptions.of(node, SigningKey.random()).withTimeouts(timeout, timeout);
    NodeList nodes = new NodeList(options.nodes());
    return isBlocking ? new BlockingHttp(options, nodes) : new VertxHttp(vertx, options, nodes);
  }

  /// Writes a byte every tenth of the request timeout.
  private void trickle(HttpServerResponse response, int bytes) {
    if (bytes == 0) {
      response.end();
    } else if (!response.closed()) {
      response.write("x");
      vertx.setTimer(REQUEST_MS / 10, _ -> trickle(response, bytes - 1));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_slow_download_ends(boolean isBlocking) {
    Http http = clientOf(request -> trickle(request.response().setChunked(true), 15), isBlocking);

    assertThat(await(http.transfer(node, "GET", "/piece", Map.of(), null)).body()).hasSize(15);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_slow_upload_ends(boolean isBlocking) {
    Http http =
        clientOf(
            request -> vertx.setTimer(3 * REQUEST_MS / 2, _ -> request.response().end()),
            isBlocking);

    assertThat(await(http.transfer(node, "PUT", "/piece", Map.of(), new byte[1])).status())
        .isEqualTo(200);
  }

  @Test
  void a_download_that_stalls_fails_before_its_deadline() {
    Http http = clientOf(request -> request.response().setChunked(true).write("x"), false);

    assertThat(failure(http.transfer(node, "GET", "/piece", Map.of(), null)))
        .hasStackTraceContaining("stalled");
  }

  @Test
  void a_request_that_times_out_stops_its_download() {
    Promise<Void> closed = Promise.promise();
    Http http =
        clientOf(
            request ->
                trickle(request.response().setChunked(true).closeHandler(closed::complete), 1_000),
            false);

    failure(http.send(node, "GET", "/page", Map.of(), null));

    await(closed.future());
  }
}
