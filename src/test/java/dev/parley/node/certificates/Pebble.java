package dev.parley.node.certificates;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;

/// Pebble, the test authority of Let's Encrypt, and its DNS server, on free ports.
final class Pebble implements AutoCloseable {

  /// Where it checks the challenges, in place of 443 and 80.
  final int tlsPort = FreePort.next();

  final int httpPort = FreePort.next();

  private final int port = FreePort.next();
  private final int managementPort = FreePort.next();
  private final int dnsPort = FreePort.next();
  private final int dnsManagementPort = FreePort.next();
  private final List<Process> processes = new ArrayList<>();
  private final TestCertificate own = TestCertificate.of("127.0.0.1");
  private final HttpClient client = trusting(own.certificate());
  private final Path directory;
  private int forgottenLines;

  Pebble(Path directory) {
    this.directory = directory;
  }

  static HttpClient trusting(String pem) {
    return new AcmeHttp(Pem.certificates(pem), InstantSource.system()).createHttpClient(null);
  }

  /// @param more further settings of Pebble
  void start(String program, JsonObject more) throws IOException {
    JsonObject settings =
        new JsonObject()
            .put("listenAddress", "127.0.0.1:" + port)
            .put("managementListenAddress", "127.0.0.1:" + managementPort)
            .put("certificate", Files.writeString(root(), own.certificate()).toString())
            .put(
                "privateKey", Files.writeString(directory.resolve("key.pem"), own.key()).toString())
            .put("tlsPort", tlsPort)
            .put("httpPort", httpPort)
            .mergeIn(more);
    Path file = directory.resolve("pebble.json");
    Files.writeString(file, JsonObject.of("pebble", settings).encode());
    run(log(), program, "-config", file.toString(), "-dnsserver", "127.0.0.1:" + dnsPort);
    awaitPorts(port, managementPort);
  }

  /// Starts the DNS server, which knows only the names of [#addName].
  void startDns() throws IOException {
    run(
        directory.resolve("dns.log"),
        "pebble-challtestsrv",
        "-dns01=127.0.0.1:" + dnsPort,
        "-management=127.0.0.1:" + dnsManagementPort,
        "-defaultIPv4=",
        "-defaultIPv6=",
        "-http01=",
        "-https01=",
        "-tlsalpn01=");
    awaitPorts(dnsPort, dnsManagementPort);
  }

  private void run(Path log, String... command) throws IOException {
    ProcessBuilder program = new ProcessBuilder(command);
    program.environment().putAll(Map.of("PEBBLE_VA_NOSLEEP", "1", "PEBBLE_AUTHZREUSE", "0"));
    processes.add(program.redirectErrorStream(true).redirectOutput(log.toFile()).start());
  }

  private static void awaitPorts(int... ports) {
    for (int one : ports) {
      await().ignoreExceptions().untilAsserted(() -> new Socket("127.0.0.1", one).close());
    }
  }

  void addName(String name) throws IOException, InterruptedException {
    changeDns("/add-a", JsonObject.of("host", name, "addresses", List.of("127.0.0.1")));
  }

  void removeName(String name) throws IOException, InterruptedException {
    changeDns("/clear-a", JsonObject.of("host", name));
  }

  private void changeDns(String path, JsonObject entry) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + dnsManagementPort + path))
            .POST(BodyPublishers.ofString(entry.encode()))
            .build();
    assertThat(client.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
  }

  String url() {
    return "https://127.0.0.1:" + port + "/dir";
  }

  /// The certificate of Pebble's own HTTPS.
  Path root() {
    return directory.resolve("root.pem");
  }

  /// Trusts the certificates that Pebble issues.
  SSLContext trust() throws IOException, InterruptedException {
    URI roots = URI.create("https://127.0.0.1:" + managementPort + "/roots/0");
    String pem = client.send(HttpRequest.newBuilder(roots).build(), BodyHandlers.ofString()).body();
    return trusting(pem).sslContext();
  }

  void forgetLog() throws IOException {
    forgottenLines = Files.readAllLines(log()).size();
  }

  /// How many lines of its log have this text, since [#forgetLog].
  long logged(String text) throws IOException {
    return Files.readAllLines(log()).stream()
        .skip(forgottenLines)
        .filter(line -> line.contains(text))
        .count();
  }

  private Path log() {
    return directory.resolve("pebble.log");
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
