package dev.parley.node.certificates;

import static dev.parley.Wait.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.e2ee.TestClock;
import dev.parley.client.network.NetworkClient;
import dev.parley.crypto.HexSecretFile;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.roster.RootKeyFile;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/// A whole node with a domain, which gets its certificate from Pebble.
final class DomainNode implements AutoCloseable {

  final TestClock clock = new TestClock();

  /// The table `[https]` for the next start.
  final JsonObject https;

  /// Further settings for the next start.
  final JsonObject more = new JsonObject();

  private final Vertx vertx = Vertx.vertx();
  private final Path data;
  private final SSLContext trust;
  private String domain;
  private Parley node;

  DomainNode(Path data, Pebble pebble) throws IOException, InterruptedException {
    this.data = data;
    this.trust = pebble.trust();
    this.https =
        new JsonObject()
            .put("host", "127.0.0.1")
            .put("port", pebble.tlsPort)
            .put("redirect_port", 0)
            .put("acme_url", pebble.url())
            .put("acme_root", pebble.root().toString());
  }

  /// Starts or restarts it.
  void start(String name) {
    if (node != null) {
      await(node.close());
    }
    domain = name;
    JsonObject settings =
        new JsonObject()
            .put("data", data.toString())
            .put("domain", name)
            // A private node shows its warnings only to signed requests.
            .put("access", "open")
            .put("http", JsonObject.of("port", 0, "instances", 2))
            .put("p2p", JsonObject.of("listen", List.of("/ip4/127.0.0.1/tcp/0")))
            .put("https", https)
            .mergeIn(more, true);
    node = await(Parley.create(vertx, NodeOptions.fromJson(settings).withClock(clock)));
  }

  /// A new TLS session, checked as a browser checks it.
  SSLSocket connect() throws IOException {
    // With TLS 1.3 it would resume by a ticket that comes later, and see no certificate.
    return connect(domain, "TLSv1.2");
  }

  SSLSocket connect(String name, String protocol) throws IOException {
    int port = https.getInteger("port");
    SSLSocket socket =
        (SSLSocket)
            trust.getSocketFactory().createSocket(new Socket("127.0.0.1", port), name, port, true);
    SSLParameters checked = socket.getSSLParameters();
    checked.setEndpointIdentificationAlgorithm("HTTPS");
    checked.setProtocols(new String[] {protocol});
    socket.setSSLParameters(checked);
    socket.setSoTimeout(30_000);
    socket.startHandshake();
    socket.getSession().invalidate();
    return socket;
  }

  X509Certificate certificate() throws IOException {
    return certificate(domain);
  }

  X509Certificate certificate(String name) throws IOException {
    try (SSLSocket socket = connect(name, "TLSv1.2")) {
      return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }
  }

  X509Certificate awaitCertificate() {
    return await()
        .failFast(() -> assertThat(warnings()).doesNotContainKey("certificate_authority"))
        .ignoreExceptions()
        .until(this::certificate, Objects::nonNull);
  }

  /// Sends a request, and returns the head of the response. The connection stays open.
  String ask(Socket socket, String path) throws IOException {
    return ask(socket, path, "Host: " + domain);
  }

  String ask(Socket socket, String path, String headers) throws IOException {
    String request = "GET " + path + " HTTP/1.1\r\n" + headers + "\r\n\r\n";
    socket.getOutputStream().write(request.getBytes(US_ASCII));
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      if (next < 0) {
        throw new IOException("closed after: " + head);
      }
      head.append((char) next);
    }
    String length = head.toString().replaceFirst("(?is).*content-length: (\\d+).*", "$1");
    socket.getInputStream().readNBytes(Integer.parseInt(length));
    return head.toString();
  }

  JsonObject get(String path) throws IOException {
    try (var body = TestNetwork.url(node).resolve(path).toURL().openStream()) {
      return new JsonObject(new String(body.readAllBytes(), US_ASCII));
    }
  }

  /// The URL that a private node has in the list of nodes; null if it has none.
  URI listedUrl() throws IOException {
    SigningKey root = SigningKey.of(HexSecretFile.read(RootKeyFile.in(data)));
    ParleyClientImpl client =
        ParleyClientImpl.create(vertx, ClientOptions.of(TestNetwork.url(node), root));
    try {
      return await(NetworkClient.of(client).get()).nodes().getFirst().url();
    } finally {
      await(client.close());
    }
  }

  /// The warnings about the certificate, by code.
  Map<String, String> warnings() throws IOException {
    Map<String, String> found = new HashMap<>();
    for (Object one : get("/health/ready").getJsonArray("warnings")) {
      found.put(((JsonObject) one).getString("code"), ((JsonObject) one).getString("detail"));
    }
    found.keySet().removeIf(code -> !code.contains("certificate"));
    return found;
  }

  String awaitWarning(String code) {
    return await().until(() -> warnings().get(code), Objects::nonNull);
  }

  @Override
  public void close() {
    if (node != null) {
      await(node.close());
    }
    await(vertx.close());
  }
}
