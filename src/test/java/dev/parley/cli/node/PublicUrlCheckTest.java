package dev.parley.cli.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.parley.OwnJvm;
import dev.parley.cli.InProcessCli;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.Parley;
import dev.parley.node.certificates.TestCertificate;
import dev.parley.node.config.NodeOptions;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Anybody may answer at the public URL, and with anything.
@OwnJvm("it reads the log")
@ExtendWith(VertxExtension.class)
class PublicUrlCheckTest {

  private final String peerId =
      PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()).publicKey().peerId().toString();
  private Vertx vertx;

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
  }

  @Test
  void only_the_beginning_of_an_endless_response_to_the_upgrade_is_read() {
    String url = answerUpgrades(response -> response.write("x".repeat(100_000)));

    assertThat(check(url)).anyMatch(text -> text.startsWith("A proxy drops WebSockets"));
  }

  @Test
  void a_response_to_the_upgrade_that_stalls_times_out() {
    String url = answerUpgrades(response -> response.write("x"));

    assertThat(check(url)).anyMatch(text -> text.endsWith("passes WebSockets: it timed out."));
  }

  @Test
  void a_node_that_refuses_peers_has_received_the_upgrade() {
    String url =
        answerUpgrades(response -> response.setStatusCode(403).end("{\"code\":\"peers_refused\"}"));

    assertThat(check(url)).contains("The public URL passes WebSockets.");
  }

  @Test
  void closing_an_accepted_web_socket_logs_nothing() {
    int port =
        await(
                vertx
                    .createHttpServer()
                    .webSocketHandler(socket -> socket.exceptionHandler(_ -> {}))
                    .requestHandler(request ->
                        request.response().end(JsonObject.of("peer_id", peerId).encode()))
                    .listen(0, "127.0.0.1"))
            .actualPort();
    Logger log = (Logger) LoggerFactory.getLogger("io.vertx.core");
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    log.addAppender(logged);

    try {
      assertThat(check("http://127.0.0.1:" + port)).contains("The public URL passes WebSockets.");
    } finally {
      log.detachAppender(logged);
    }

    assertThat(logged.list).extracting(ILoggingEvent::getMessage).isEmpty();
  }

  @Test
  void an_untrusted_certificate_is_explained_with_the_remedy() {
    TestCertificate own = TestCertificate.of("localhost");
    PemKeyCertOptions pem =
        new PemKeyCertOptions()
            .setCertValue(Buffer.buffer(own.certificate()))
            .setKeyValue(Buffer.buffer(own.key()));
    int port =
        await(
                vertx
                    .createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(pem))
                    .requestHandler(request -> request.response().end())
                    .listen(0, "127.0.0.1"))
            .actualPort();

    assertThat(check("https://localhost:" + port))
        .singleElement()
        .asString()
        .contains("not from an authority that this machine trusts", "full chain")
        .doesNotContain("PKIX", "Exception");
  }

  @Test
  void doctor_s_json_escapes_the_terminal_controls_of_a_response(@TempDir Path data) {
    Buffer response = Buffer.buffer("\u009b2J\r\n\r\n", "ISO-8859-1");
    int port =
        await(
                vertx
                    .createNetServer()
                    .connectHandler(socket -> socket.handler(_ -> socket.write(response)))
                    .listen(0, "127.0.0.1"))
            .actualPort();
    JsonObject settings =
        new JsonObject()
            .put("data", data.toString())
            .put("http.port", 0)
            .put("http.instances", 1)
            .put("http.url", "http://127.0.0.1:" + port)
            .put("p2p.listen", List.of());
    Parley node = await(Parley.create(vertx, NodeOptions.fromJson(settings)));

    String json = new InProcessCli().run("doctor", "--json", "--data", data.toString()).out();
    await(node.close());

    assertThat(json).doesNotContain("\u009b").contains("\\u009b2J");
  }

  /// Starts a server that poses as the node, and returns its URL.
  private String answerUpgrades(Handler<HttpServerResponse> answer) {
    return "http://127.0.0.1:"
        + await(
                vertx
                    .createHttpServer()
                    .requestHandler(request -> {
                      if (request.headers().contains("Sec-WebSocket-Key")) {
                        answer.handle(request.response().setChunked(true));
                      } else {
                        request.response().end(JsonObject.of("peer_id", peerId).encode());
                      }
                    })
                    .listen(0, "127.0.0.1"))
            .actualPort();
  }

  private List<String> check(String url) {
    JsonObject report =
        JsonObject.of(
            "node", JsonObject.of("url", url, "peer_id", peerId, "now", 1L),
            "peers", new JsonArray(),
            "join", JsonArray.of("/ip4/127.0.0.1/tcp/80/ws"));
    return await(vertx.executeBlocking(() -> PublicUrlCheck.of(report))).stream()
        .map(CheckResult::text)
        .toList();
  }
}
