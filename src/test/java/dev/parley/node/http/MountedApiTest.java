package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.OptionsEditor;
import dev.parley.Wait;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.events.EventStreamLimits;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.site.WebClientVerticle;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RandomRecords;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.StreamResetException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The API on the server of an application, below the prefix /chat.
@Tag("slow")
class MountedApiTest {

  private static final Pattern LINK =
      Pattern.compile("(?:href|src|data-url|data-index)=\"([^\"#]+)");

  private HttpTestNode node;
  private Vertx vertx;
  private HttpTestUser alice;
  private HttpTestUser bob;
  private HttpClient client;
  private String deployment;
  private volatile int port;

  @BeforeEach
  void start(@TempDir Path directory) {
    node = HttpTestNode.withStore(directory, HttpTestNode.options().withoutPort());
    vertx = node.vertx();
    alice = new HttpTestUser(node);
    bob = new HttpTestUser(node);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void several_verticles_serve_the_api_beside_their_own_routes(ThreadingModel threads) {
    mount(new DeploymentOptions().setInstances(2).setThreadingModel(threads), _ -> {});

    assertThat(node.port()).isEqualTo(-1);
    assertThat(get("/hello").body()).isEqualTo("hello");
    for (int i = 0; i < 4; i++) {
      try (TestStream stream = TestStream.open(port, eventsRequest())) {
        assertThat(stream.next().kind()).isEqualTo("ready");
        alice.ts++;
        assertThat(alice.send(bob.address(), "hi").status()).isEqualTo(202);
        assertThat(stream.next().kind()).isEqualTo("message");
      }
    }
    assertThat(bob.get("/conversations?limit=1").body()).contains(alice.address().toString());
  }

  @Test
  void the_prefix_is_not_signed() {
    mount(_ -> {});
    Map<String, String> withPrefix =
        alice.requestHeaders("GET", "/chat/conversations", "", alice.ts);

    assertThat(alice.call("GET", "/conversations", null, withPrefix).code())
        .isEqualTo("bad_signature");
  }

  @Test
  void paths_that_only_normalize_to_the_prefix_are_refused() {
    mount(_ -> {});

    for (String path :
        List.of("/x/../chat/node", "//chat/node", "/ch%61t/node", "/chat//node", "/chat/node/")) {
      assertThat(get(path).code()).as(path).isEqualTo("not_found");
    }
  }

  @Test
  void the_prefix_without_a_slash_redirects() {
    mount(_ -> {});
    Reply reply = get("/chat");

    assertThat(reply.status()).isEqualTo(307);
    assertThat(url("/chat").resolve(reply.header("location"))).isEqualTo(url("/chat/"));
  }

  @Test
  void the_documentation_with_a_final_slash_redirects_below_the_prefix() {
    mount(_ -> {});
    Reply reply = get("/chat/docs/");

    assertThat(reply.status()).isEqualTo(307);
    assertThat(url("/chat/docs/").resolve(reply.header("location"))).isEqualTo(url("/chat/docs"));
  }

  @Test
  void all_links_of_the_pages_stay_below_the_prefix() {
    mount(_ -> {});

    for (String page : List.of("/chat/", "/chat/api", "/chat/docs", "/chat/docs/build/client")) {
      List<String> paths =
          LINK.matcher(get(page).body())
              .results()
              .map(link -> link.group(1))
              .filter(link -> !link.contains(":"))
              .map(link -> url(page).resolve(link).getPath())
              .distinct()
              .toList();
      assertThat(paths).isNotEmpty().allMatch(path -> path.startsWith("/chat/"));
      paths.forEach(path -> assertThat(get(path).status()).as(path).isEqualTo(200));
    }
  }

  @Test
  void both_java_transports_and_the_local_web_client_take_an_address_with_a_path() {
    mount(_ -> {});
    ParleyClient eventLoop = ParleyClient.create(vertx, ClientOptions.of(url("/chat"), alice.key));
    ParleyClient blocking = ParleyClient.blocking(ClientOptions.of(url("/chat/"), alice.key));
    WebClientVerticle web = new WebClientVerticle(url("/chat"), 0);
    await(vertx.deployVerticle(web));
    ParleyClient proxied = ParleyClient.blocking(ClientOptions.of(web.page(), alice.key));

    for (ParleyClient one : List.of(eventLoop, blocking, proxied)) {
      assertThat(await(one.conversations(10, null))).isNotNull();
    }
  }

  @Test
  void a_body_handler_may_come_first() {
    mount(router -> router.route().handler(BodyHandler.create(false)));

    assertThat(alice.send(bob.address(), "hi").status()).isEqualTo(202);
    assertThat(
            alice
                .post(
                    "/identities",
                    " ".repeat(300_000),
                    alice.requestHeaders("POST", "/identities", "", alice.ts))
                .status())
        .isEqualTo(413);
  }

  @Test
  void a_handler_that_pauses_and_continues_in_another_thread_may_come_first() {
    mount(router ->
        router
            .route()
            .handler(routing -> {
              routing.request().pause();
              routing.next();
            })
            .blockingHandler(RoutingContext::next));

    assertThat(alice.send(bob.address(), "hi").status()).isEqualTo(202);
    assertThat(alice.get("/conversations").status()).isEqualTo(200);
  }

  @Test
  void a_handler_that_loses_the_body_is_told_so() {
    mount(router ->
        router.route().handler(routing -> routing.request().endHandler(_ -> routing.next())));
    Reply reply = alice.send(bob.address(), "hi");

    assertThat(reply.status()).isEqualTo(500);
    assertThat(reply.body()).contains("must pause the request");
  }

  @Test
  @ExpectedErrors("Unhandled exception in router")
  void failures_of_the_application_stay_its_own() {
    mount(router -> router.route().handler(routing -> routing.fail(401)));

    assertThat(get("/chat/node").body()).isEqualTo("Unauthorized");
  }

  @Test
  void a_request_that_the_application_answers_in_the_meantime_frees_its_resources() {
    mount(router ->
        router
            .route("/chat/conversations")
            .handler(routing -> {
              routing.next();
              routing.response().setStatusCode(503).end();
            }));

    assertThat(alice.get("/conversations").status()).isEqualTo(503);
    await().until(() -> gauge("parley.http.in.flight") == 0 && gauge("parley.http.memory") == 0);
  }

  @Test
  void a_foreign_host_name_at_a_loopback_address_is_refused() {
    mount(_ -> {});

    try (RawConnection connection = new RawConnection(port)) {
      String request = "GET /chat/node HTTP/1.1\r\nhost: evil.example\r\n\r\n";
      assertThat(connection.write(request).readAnswer()).contains("foreign_page");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void an_event_stream_is_not_compressed_and_its_end_leaves_the_connection_open(HttpVersion version)
      throws InterruptedException {
    mount(_ -> {});
    connect(version);
    BlockingQueue<String> chunks = new LinkedBlockingQueue<>();
    HttpClientResponse events = openEvents(chunks);

    awaitText(chunks, "event: ready");
    alice.send(bob.address(), "live text");
    awaitText(chunks, "live text");
    node.closeServer();
    awaitText(chunks, "event: end");

    assertThat(events.version()).isEqualTo(version);
    assertThat(get("/chat/node").code()).isEqualTo("unavailable");
    HttpClientRequest next = await(request(HttpMethod.GET, "/hello", Map.of()));
    assertThat(next.connection()).isSameAs(events.request().connection());
    assertThat(await(next.send()).statusCode()).isEqualTo(200);
  }

  @Test
  void a_cancelled_http2_stream_frees_its_place_and_the_connection_still_sends()
      throws InterruptedException {
    mount(_ -> {});
    connect(HttpVersion.HTTP_2);
    BlockingQueue<String> chunks = new LinkedBlockingQueue<>();
    HttpClientResponse events = openEvents(chunks);
    awaitText(chunks, "event: ready");
    Message message = Message.dialog(bob.address(), 0, "hi", Bytes.EMPTY, alice.unsigned(alice.ts));
    Map<String, String> headers = alice.headers(message);
    headers.put("Content-Type", "application/json");

    await(events.request().reset());
    await().until(() -> gauge("parley.http.streams") == 0);
    HttpClientRequest send =
        await(request(HttpMethod.POST, "/chat/dialogs/" + bob.address() + "/messages", headers));
    send.setChunked(true).end(Buffer.buffer(new JsonObject().put("text", "hi").encode()));

    assertThat(await(send.response()).statusCode()).isEqualTo(202);
    assertThat(send.connection()).isSameAs(events.request().connection());
  }

  @Test
  void an_unread_http2_stream_is_reset_and_the_connection_goes_on() {
    node.close();
    EventStreamLimits impatient =
        OptionsEditor.with(
            EventStreamLimits.defaults(),
            "heartbeat",
            Duration.ofMillis(500),
            "stall",
            Duration.ofMillis(500));
    node =
        HttpTestNode.with(
            new FaultyStore(),
            OptionsEditor.with(HttpTestNode.options().withoutPort(), "streams", impatient));
    vertx = node.vertx();
    bob = new HttpTestUser(node);
    Message large =
        Message.dialog(
            bob.address(), 0, "x".repeat(60_000), Bytes.EMPTY, new RandomRecords(1).signed());
    node.feed().add(large, large, large, large, large, large);
    mount(_ -> {});
    connectWithoutReading();
    String path = "/events?after=c0";
    HttpClientRequest unread =
        await(request(HttpMethod.GET, "/chat" + path, bob.requestHeaders("GET", path, "", bob.ts)));
    Promise<Throwable> reset = Promise.promise();
    unread
        .exceptionHandler(reset::tryComplete)
        .response()
        .onSuccess(head -> head.exceptionHandler(reset::tryComplete));
    unread.end();

    assertThat(await(reset.future())).isInstanceOf(StreamResetException.class);
    await().until(() -> gauge("parley.http.streams") == 0 && gauge("parley.http.memory") == 0);
    HttpClientRequest next = await(request(HttpMethod.GET, "/hello", Map.of()));
    assertThat(next.connection()).isSameAs(unread.connection());
    assertThat(await(next.send()).statusCode()).isEqualTo(200);
  }

  @Test
  void unread_http2_responses_give_their_memory_to_other_clients() {
    node.close();
    HttpLimits small = HttpLimits.defaults().withMemoryBytes(1 << 20);
    node =
        HttpTestNode.with(
            new FaultyStore(),
            HttpTestNode.options().withoutPort().withInstances(1).withLimits(small));
    vertx = node.vertx();
    mount(_ -> {});
    connectWithoutReading();
    AtomicInteger resets = new AtomicInteger();

    for (int i = 0; i < 5; i++) {
      HttpClientRequest unread = await(request(HttpMethod.GET, "/chat/openapi.json", Map.of()));
      unread.headers().remove("accept-encoding");
      unread
          .exceptionHandler(_ -> {})
          .send()
          .onSuccess(head -> head.exceptionHandler(_ -> resets.incrementAndGet()));
    }

    await().until(() -> resets.get() > 0);
    assertThat(get("/chat/node").status()).isEqualTo(200);
  }

  @Test
  void undeploying_the_verticle_ends_its_streams_and_the_node_can_be_mounted_again() {
    mount(_ -> {});
    try (TestStream stream = TestStream.open(port, eventsRequest())) {
      assertThat(stream.next().kind()).isEqualTo("ready");
      await(vertx.undeploy(deployment));
      await().until(() -> gauge("parley.http.streams") == 0);
    }

    mount(_ -> {});
    assertThat(alice.send(bob.address(), "hi").status()).isEqualTo(202);
  }

  private void mount(Consumer<Router> first) {
    mount(new DeploymentOptions(), first);
  }

  /// Deploys an application whose server compresses, and speaks HTTP/2 too.
  private void mount(DeploymentOptions options, Consumer<Router> first) {
    deployment =
        await(
            vertx.deployVerticle(
                () ->
                    _ -> {
                      Router router = Router.router(vertx);
                      first.accept(router);
                      router.get("/hello").handler(routing -> routing.end("hello"));
                      router.route("/chat/*").subRouter(node.router());
                      return vertx
                          .createHttpServer(new HttpServerOptions().setCompressionSupported(true))
                          .requestHandler(router)
                          .listen(-100, "127.0.0.1")
                          .onSuccess(server -> port = server.actualPort());
                    },
                options));
    node.servedAt(url("/chat").toString());
  }

  private void connect(HttpVersion version) {
    client =
        vertx.createHttpClient(
            new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false));
  }

  /// A client of HTTP/2 whose flow control lets no byte of a body pass.
  private void connectWithoutReading() {
    HttpClientOptions options =
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false);
    client =
        vertx.createHttpClient(
            options.setInitialSettings(new Http2Settings().setInitialWindowSize(0)));
  }

  private Future<HttpClientRequest> request(
      HttpMethod method, String path, Map<String, String> headers) {
    return client
        .request(method, port, "127.0.0.1", path)
        .map(request -> {
          headers.forEach(request::putHeader);
          return request.putHeader("accept-encoding", "gzip");
        });
  }

  private HttpClientResponse openEvents(BlockingQueue<String> chunks) {
    HttpClientRequest request =
        await(
            request(
                HttpMethod.GET, "/chat/events", bob.requestHeaders("GET", "/events", "", bob.ts)));
    Future<HttpClientResponse> response =
        request
            .response()
            .map(head ->
                head.exceptionHandler(_ -> {}).handler(chunk -> chunks.add(chunk.toString())));
    request.end();
    return await(response);
  }

  private static void awaitText(BlockingQueue<String> chunks, String text)
      throws InterruptedException {
    StringBuilder received = new StringBuilder();
    while (received.indexOf(text) < 0) {
      received.append(Wait.next(chunks));
    }
  }

  private String eventsRequest() {
    return TestStream.request(bob, "/events", Map.of()).replaceFirst("/events", "/chat/events");
  }

  private double gauge(String name) {
    return node.meters.get(name).gauge().value();
  }

  private URI url(String path) {
    return URI.create("http://127.0.0.1:" + port + path);
  }

  private Reply get(String path) {
    return HttpTestUser.exchange(HttpRequest.newBuilder(url(path)).build());
  }
}
