package dev.parley.libp2p.net;

import static dev.parley.ConnectProxy.NAME;
import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ConnectProxy;
import dev.parley.FreePort;
import dev.parley.crypto.SelfSigned;
import dev.parley.libp2p.transport.RawConnection;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.PfxOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Dials a WebSocket server of Vert.x: with TLS, through a proxy, and in vain.
@Tag("slow")
class WebSocketDialTest {

  private static Vertx vertx;
  private static Dials dials;
  private static ConnectProxy proxy;
  private static int plain;
  private static int secure;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    Path store = SelfSigned.in(directory, "dns:" + NAME + ",dns:localhost");
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(KeyStore.getInstance(store.toFile(), SelfSigned.PASSWORD.toCharArray()));
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    vertx = Vertx.vertx();
    dials = Dials.on(vertx, tls);
    proxy = new ConnectProxy(vertx);
    PfxOptions keys = new PfxOptions().setPath(store.toString()).setPassword(SelfSigned.PASSWORD);
    plain = listen(new HttpServerOptions());
    secure =
        listen(
            new HttpServerOptions()
                .setSsl(true)
                .setSni(true)
                .setUseAlpn(true)
                .setKeyCertOptions(keys));
  }

  @AfterAll
  static void stop() {
    await(vertx.close());
  }

  private static int listen(HttpServerOptions options) {
    return await(
            vertx
                .createHttpServer(options)
                .requestHandler(WebSocketDialTest::answer)
                .listen(0, "127.0.0.1"))
        .actualPort();
  }

  /// Answers the first frame with what it saw of the request. A number as path is a status.
  private static void answer(HttpServerRequest request) {
    if (request.path().matches("/\\d+/")) {
      int status = Integer.parseInt(request.path().replace("/", ""));
      request.response().setStatusCode(status).putHeader("Location", "https://b.example/").end("?");
      return;
    }
    String seen =
        String.join(
            " ",
            request.connection().indicatedServerName(),
            request.getHeader("Host"),
            request.path());
    request
        .toWebSocket()
        .onSuccess(socket -> socket.handler(_ -> socket.write(Buffer.buffer(seen))));
  }

  private static Future<String> ask(RawConnection link) {
    Promise<String> answer = Promise.promise();
    link.reader(bytes -> {
      String text = bytes.toString(StandardCharsets.UTF_8);
      link.close(null);
      answer.complete(text + " at " + link.remoteAddress());
    });
    link.write(Unpooled.wrappedBuffer(new byte[1]));
    return answer.future();
  }

  private static Dials through(String login) {
    return dials.withEnvironment(Map.of("HTTPS_PROXY", proxy.url(login)));
  }

  @ParameterizedTest
  @CsvSource({
    "/dns4/localhost/tcp/%d/wss, localhost, /, /sni/localhost/ws",
    "/ip4/127.0.0.1/tcp/%d/tls/sni/chat.invalid/ws/http-path/a, chat.invalid, /a,"
        + " /sni/chat.invalid/ws/http-path/a"
  })
  void the_server_gets_its_name_and_path_and_the_link_knows_its_ip(
      String address, String name, String path, String rest) {
    assertThat(dials.use(String.format(Locale.ROOT, address, secure), WebSocketDialTest::ask))
        .isEqualTo(
            "%1$s %1$s:%2$s %3$s at /ip4/127.0.0.1/tcp/%2$s/tls%4$s", name, secure, path, rest);
  }

  @Test
  void a_proxy_gets_the_password_and_resolves_the_name() {
    String target = NAME + ":" + secure;

    assertThat(through(ConnectProxy.LOGIN).use("https://" + target, WebSocketDialTest::ask))
        .isEqualTo("%1$s %1$s:%2$s / at /dns/%1$s/tcp/%2$s/tls/ws", NAME, secure);
    assertThat(proxy.tunnels()).contains(target);
  }

  @Test
  void this_machine_is_reached_without_the_proxy() {
    String address = "/dns4/localhost/tcp/" + secure + "/wss";

    assertThat(through("").use(address, WebSocketDialTest::ask)).contains("/ip4/127.0.0.1/");
  }

  @Test
  void a_failure_of_the_proxy_is_named() {
    String url = "https://" + NAME + ":" + secure;
    String gone = "127.0.0.1:" + FreePort.next();

    assertThat(through("").failure(url))
        .hasMessageContainingAll(url, "cannot use the proxy", "wants a user and a password");
    assertThat(through("ann:wrong").failure(url))
        .hasMessageContaining("refused the user or the password (HTTP status 407)")
        .hasMessageNotContaining("wrong");
    assertThat(through(ConnectProxy.LOGIN).failure("https://other.invalid"))
        .hasMessageContaining("opened no tunnel to other.invalid:443 (HTTP status 403)");
    assertThat(dials.withEnvironment(Map.of("HTTPS_PROXY", gone)).failure(url))
        .hasMessageContainingAll("cannot use the proxy " + gone, "connection refused");
    assertThat(dials.withEnvironment(Map.of("HTTPS_PROXY", "socks5://a")).failure(url))
        .hasMessageContaining("HTTPS_PROXY must look like");
  }

  @Test
  void a_certificate_must_be_trusted_and_have_the_name() throws Exception {
    String other = "/ip4/127.0.0.1/tcp/" + secure + "/tls/sni/other.example/ws";

    assertThat(Dials.on(vertx, SSLContext.getDefault()).failure("https://127.0.0.1:" + secure))
        .hasMessageContainingAll("TLS failed", "not from an authority that this machine trusts");
    assertThat(dials.failure(other)).hasMessageContainingAll("certificate", "other.example");
    assertThat(dials.failure("https://127.0.0.1:" + secure))
        .hasMessageContainingAll("certificate", "IP address 127.0.0.1");
  }

  @Test
  void a_closed_port_and_a_port_without_tls_are_named() {
    assertThat(dials.failure("http://127.0.0.1:" + FreePort.next()))
        .hasMessageContaining("cannot connect: connection refused");
    assertThat(dials.failure("https://127.0.0.1:" + plain)).hasMessageContaining("TLS failed");
  }

  @ParameterizedTest
  @CsvSource({
    "200, passes the headers Upgrade and Connection",
    "308, a redirect to https://b.example/",
    "404, Check the path",
    "502, gets no answer from the node"
  })
  void a_refused_upgrade_names_the_status(int status, String hint) {
    assertThat(dials.failure("http://127.0.0.1:" + plain + "/" + status))
        .hasMessageContainingAll("upgrade failed", "HTTP status " + status, hint);
  }
}
