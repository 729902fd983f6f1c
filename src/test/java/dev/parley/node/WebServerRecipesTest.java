package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.NeedsLinux;
import dev.parley.OwnJvm;
import dev.parley.Programs;
import dev.parley.cli.InProcessCli;
import dev.parley.node.certificates.TestCertificate;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Nodes replicate through the web servers and the tunnel of the documentation. Only names, ports
/// and files differ from its recipes.
@Tag("slow")
@OwnJvm("it changes whom Java trusts")
@ExtendWith(VertxExtension.class)
@NeedsLinux
class WebServerRecipesTest {

  private static final Path PAGE = Path.of("src/main/resources/docs/run/tls.md");
  private static final String DENIED = "127.0.0.9";

  private final int port = FreePort.next();

  @TempDir private Path directory;

  private Path certificate;
  private Path key;
  private SSLContext usual;
  private SSLContext trusting;
  private TestNetwork nodes;
  private Process server;

  @BeforeEach
  void prepare(Vertx vertx) throws Exception {
    nodes = TestNetwork.empty(vertx, directory);
    TestCertificate tls = TestCertificate.of("localhost");
    certificate = Files.writeString(directory.resolve("node.pem"), tls.certificate());
    key = Files.writeString(directory.resolve("key.pem"), tls.key());
    usual = SSLContext.getDefault();
    trusting = trusting(certificate);
    SSLContext.setDefault(trusting);
  }

  @AfterEach
  void stop() throws InterruptedException {
    SSLContext.setDefault(usual);
    nodes.close();
    if (server != null) {
      server.destroyForcibly().waitFor();
    }
  }

  @Test
  void nodes_replicate_through_caddy() throws IOException {
    Programs.assumeInstalled("caddy");
    Parley node = behindWebServer();
    String site =
        recipe("## With Caddy", node)
            .replace(
                "node.example.org {",
                String.format(
                    Locale.ROOT,
                    "localhost:%d {\nbind 127.0.0.1\ntls %s %s",
                    port,
                    certificate,
                    key));
    Path file = directory.resolve("Caddyfile");
    Files.writeString(file, "{\nadmin off\nauto_https disable_redirects\n}\n" + site);

    run("caddy", "run", "--config", file.toString());

    assertForwards(node);
  }

  @Test
  void nodes_replicate_through_nginx() throws IOException {
    Programs.assumeInstalled("nginx");
    Parley node = behindWebServer();

    runNginx(recipe("## With nginx", node));

    assertForwards(node);
  }

  @Test
  void nginx_passes_events_also_from_another_nginx() throws IOException {
    Programs.assumeInstalled("nginx");
    Parley node = behindWebServer();
    String direct = "127.0.0.1:" + node.httpPort();
    String inner = "127.0.0.1:" + FreePort.next();

    runNginx(
        recipe("## With nginx", node).replace(direct, inner)
            + ("server { listen "
                + inner
                + "; location / { proxy_pass http://"
                + direct
                + "; } }"));

    String data = nodes.data("node0").toString();
    assertThat(new InProcessCli().run("doctor", "--json", "--data", data).out())
        .contains("The public URL passes events at once.");
  }

  private void runNginx(String recipe) throws IOException {
    String site =
        recipe
            .replace("listen 443", "listen 127.0.0.1:" + port)
            .replace("/etc/ssl/node.example.org.pem", certificate.toString())
            .replace("/etc/ssl/node.example.org.key", key.toString());
    Path file = directory.resolve("nginx.conf");
    Files.writeString(
        file,
        String.format(
            Locale.ROOT,
            """
            daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
            http {
              access_log off; client_body_temp_path tmp; proxy_temp_path tmp;
              fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
              %s
            }
            """,
            site));

    run("nginx", "-p", directory.toString(), "-c", file.toString());
  }

  @Test
  void nodes_replicate_through_a_tunnel_to_the_https_port(Vertx vertx) throws IOException {
    Parley node =
        nodes.startOnWebSocket(
            "access=open",
            "domain=localhost",
            "http.idle_timeout=2s",
            "https.host=127.0.0.1",
            "https.port=0",
            "https.redirect_port=0",
            "https.certificate=" + certificate,
            "https.key=" + key);
    NetClient client = vertx.createNetClient();
    await(
        vertx
            .createNetServer()
            .connectHandler(outer -> {
              outer.pause();
              client
                  .connect(node.httpsPort(), "127.0.0.1")
                  .onSuccess(inner -> Future.join(outer.pipeTo(inner), inner.pipeTo(outer)));
            })
            .listen(port, "127.0.0.1"));

    nodes.replicate(node, nodes.dialling(node, "https://localhost:" + port));

    // The timeouts of HTTPS end a connection that is younger than this silent WebSocket.
    try (RawWebSocket silent = upgrade("127.0.0.1", "User-Agent: test")) {
      assertThat(silent.status()).isEqualTo(101);
      try (SSLSocket idle = connect("127.0.0.1")) {
        assertThat(idle.getInputStream().read()).isEqualTo(-1);
      }
      assertThat(silent.isAdmitted()).isTrue();
    }
  }

  private Parley behindWebServer() {
    return nodes.startOnWebSocket(
        "access=open",
        "p2p.websocket=on",
        "p2p.deny_networks=" + DENIED,
        "http.url=https://localhost:" + port,
        "http.trust_forwarded_for=true");
  }

  /// The first block of code in a section.
  private static String recipe(String heading, Parley node) throws IOException {
    String page = Files.readString(PAGE);
    String block = page.substring(page.indexOf(heading)).split("```[a-z]*")[1];
    return block.replace("127.0.0.1:3000", "127.0.0.1:" + node.httpPort());
  }

  private void run(String... command) throws IOException {
    Path log = directory.resolve("server.log");
    ProcessBuilder program =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    program.environment().put("XDG_CONFIG_HOME", directory.toString());
    program.environment().put("XDG_DATA_HOME", directory.toString());
    server = program.start();
    await()
        .ignoreExceptions()
        .until(() -> {
          if (server.isAlive()) {
            new Socket("127.0.0.1", port).close();
          }
          return true;
        });
    assertThat(server.isAlive()).as(Files.readString(log)).isTrue();
  }

  private void assertForwards(Parley node) throws IOException {
    nodes.replicate(node, nodes.dialling(node, "https://localhost:" + port));

    assertThat(isAdmitted("127.0.0.1", "X-Forwarded-For: " + DENIED)).isTrue();
    assertThat(isAdmitted(DENIED, "X-Forwarded-For: 192.0.2.1")).isFalse();
  }

  private boolean isAdmitted(String from, String forged) throws IOException {
    try (RawWebSocket socket = upgrade(from, forged)) {
      return socket.isAdmitted();
    }
  }

  private RawWebSocket upgrade(String from, String header) throws IOException {
    return RawWebSocket.open(connect(from), "/", "Host: localhost:" + port, header);
  }

  private SSLSocket connect(String from) throws IOException {
    Socket plain = new Socket("127.0.0.1", port, InetAddress.getByName(from), 0);
    SSLSocket secure =
        (SSLSocket) trusting.getSocketFactory().createSocket(plain, "localhost", port, true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setServerNames(List.of(new SNIHostName("localhost")));
    secure.setSSLParameters(parameters);
    return secure;
  }

  private static SSLContext trusting(Path certificate) throws Exception {
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    try (InputStream pem = Files.newInputStream(certificate)) {
      trusted.setCertificateEntry(
          "server", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
