package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.server.HttpLimits;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A stranger begins requests to a node on an application's server, and never finishes them. Each
/// would keep a part of the node's memory, until nobody else is served.
@Tag("slow")
class AbandonedRequestAttackTest {

  private final HttpLimits impatient =
      HttpLimits.defaults().withTimes(Duration.ofMinutes(1), Duration.ofMillis(500));
  private final HttpTestNode node =
      HttpTestNode.with(
          new FaultyStore(), HttpTestNode.options().withoutPort().withLimits(impatient));
  private final Vertx vertx = node.vertx();
  private final HttpTestUser bob = new HttpTestUser(node);
  private HttpClient client;
  private int port;

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({"HTTP_1_1, GET", "HTTP_1_1, POST", "HTTP_2, GET", "HTTP_2, POST"})
  void a_client_that_disconnects_while_the_application_waits_leaves_nothing_behind(
      HttpVersion version, String method) {
    Promise<Void> arrived = Promise.promise();
    Promise<Void> passedOn = Promise.promise();
    mount(router ->
        router
            .route()
            .handler(routing -> {
              routing.request().pause();
              routing.addEndHandler(_ ->
                  vertx.runOnContext(_ -> {
                    routing.next();
                    passedOn.complete();
                  }));
              arrived.complete();
            }));
    connect(version);
    String path = method.equals("GET") ? "/events" : "/identities";
    Map<String, String> headers = bob.requestHeaders(method, path, "", bob.ts);
    HttpClientRequest request = await(request(HttpMethod.valueOf(method), "/chat" + path, headers));
    request.exceptionHandler(_ -> {});
    if (method.equals("GET")) {
      request.end();
    } else {
      request.putHeader("content-type", "application/json").putHeader("content-length", "9000");
      request.write("{");
    }
    await(arrived.future());

    request.reset();
    await(passedOn.future());

    assertThat(gauge("parley.http.memory")).isZero();
    assertThat(gauge("parley.http.in.flight")).isZero();
    assertThat(gauge("parley.http.streams")).isZero();
  }

  @Test
  void a_body_that_does_not_arrive_in_time_is_refused_and_frees_its_memory() {
    mount(_ -> {});
    connect(HttpVersion.HTTP_2);
    Map<String, String> headers = bob.requestHeaders("POST", "/identities", "", bob.ts);
    HttpClientRequest request = await(request(HttpMethod.POST, "/chat/identities", headers));

    request.putHeader("content-type", "application/json").putHeader("content-length", "9000");
    request.exceptionHandler(_ -> {}).write("{");

    assertThat(await(request.response()).statusCode()).isEqualTo(408);
    await().until(() -> gauge("parley.http.memory") == 0);
  }

  private void mount(Consumer<Router> first) {
    Router router = Router.router(vertx);
    first.accept(router);
    router.route("/chat/*").subRouter(node.router());
    port =
        await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1")).actualPort();
  }

  private void connect(HttpVersion version) {
    client =
        vertx.createHttpClient(
            new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false));
  }

  private Future<HttpClientRequest> request(
      HttpMethod method, String path, Map<String, String> headers) {
    return client
        .request(method, port, "127.0.0.1", path)
        .map(request -> {
          headers.forEach(request::putHeader);
          return request;
        });
  }

  private double gauge(String name) {
    return node.meters.get(name).gauge().value();
  }
}
