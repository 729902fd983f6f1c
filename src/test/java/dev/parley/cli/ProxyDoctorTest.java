package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.NeedsLinux;
import dev.parley.Programs;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLinks;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.config.NodeOptions;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What `parley doctor` says about a private node behind the real nginx.
@Tag("slow")
@ExtendWith(VertxExtension.class)
@NeedsLinux
class ProxyDoctorTest {

  private static final String WEB_SOCKETS =
      "proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade;"
          + " proxy_set_header Connection $http_connection;";

  private final int port = FreePort.next();
  @TempDir private Path directory;
  private TestNetwork network;
  private Process nginx;

  @BeforeEach
  void found(Vertx vertx) {
    Programs.assumeInstalled("nginx");
    network = TestNetwork.found(vertx, directory, this::firstBehindProxy);
    String data = network.data("first").toString();
    String backups = directory.resolve("backups").toString();
    new InProcessCli().run("save-keys", "--data", data);
    new InProcessCli().run("backup", "--data", data, "--to", backups);
    new InProcessCli().run("backup", "--data", data, "--copied", backups);
    network.addPerson(Role.ADMIN);
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (network != null) {
      network.close();
    }
    if (nginx != null) {
      nginx.destroyForcibly().waitFor();
    }
  }

  @Test
  void a_healthy_server_gets_a_few_lines_and_all_checks_as_json() throws IOException {
    proxy(site(port, network.first().httpPort(), WEB_SOCKETS + "client_max_body_size 256k;"));

    await().until(() -> run("first", "--json").code() == 0);

    assertThat(doctor(0)).contains("+ The public URL works").doesNotContain("!", "/docs/");
    assertThat(run("first").lines()).hasSizeLessThan(8);
    assertThat(run("first", "--json").out())
        .contains("The root key was saved", "passes events", "256 KiB", "passes WebSockets");
  }

  @Test
  void two_default_nginx_in_a_row_buffer_the_events() throws IOException {
    int inner = FreePort.next();
    proxy(site(port, inner, "") + site(inner, network.first().httpPort(), ""));

    assertThat(doctor(1))
        .contains("! A proxy buffers", "proxy_buffering off")
        .doesNotContain("256 KiB", "public URL works");
  }

  @Test
  void a_limit_below_the_size_of_a_piece_is_a_warning() throws IOException {
    proxy(site(port, network.first().httpPort(), WEB_SOCKETS + "client_max_body_size 255k;"));

    assertThat(doctor(1))
        .contains("! A proxy refuses request bodies of 256 KiB", "client_max_body_size")
        .doesNotContain("WebSockets", "buffers");
  }

  @Test
  void a_default_nginx_drops_web_sockets() throws IOException {
    proxy(site(port, network.first().httpPort(), ""));

    assertThat(doctor(1))
        .contains("! A proxy drops WebSockets", "each proxy")
        .contains("proxy_http_version 1.1", "Upgrade $http_upgrade", "Connection \"upgrade\"")
        .doesNotContain("256 KiB", "buffers");
  }

  @Test
  void a_url_that_leads_to_a_foreign_node_is_a_warning(Vertx vertx) throws IOException {
    try (TestNetwork foreign = TestNetwork.empty(vertx, directory)) {
      proxy(site(port, foreign.start("foreign").httpPort(), WEB_SOCKETS));

      assertThat(doctor(1)).contains("! http://127.0.0.1:" + port + " does not lead to this node");
    }
  }

  @Test
  void a_url_that_leads_to_a_sibling_is_sound() throws IOException {
    Parley second = network.addNode("second");
    proxy(site(port, second.httpPort(), WEB_SOCKETS));

    await().untilAsserted(() -> assertThat(said("first")).contains("+ The public URL works"));
  }

  @Test
  void an_unreachable_url_is_only_a_note() {
    await().until(() -> run("first", "--json").code() == 0);

    assertThat(doctor(0))
        .contains(
            "- This machine cannot reach http://127.0.0.1:" + port + ": the connection failed");
  }

  @Test
  void a_second_server_learns_why_it_cannot_reach_the_first() throws IOException {
    proxy(site(port, network.first().httpPort(), ""));
    URI url = URI.create("http://127.0.0.1:" + port);
    JoinLink link = JoinLinks.random(url, JoinLink.Form.NETWORK, network.id(), new SecureRandom());
    Terms terms = Terms.NONE.with(Term.USES, 1).with(Term.FOR_NODES);
    network.byRoot(OpType.ADD, link.key().address(), Role.INVITATION, terms);
    network.start("second", options -> options.withJoinLink(link));

    await().untilAsserted(() -> assertThat(said("second")).contains("not with a WebSocket"));
    assertThat(said("second")).doesNotContain("restored keys");

    stopProxy();
    proxy(site(port, network.first().httpPort(), WEB_SOCKETS));
    await().untilAsserted(() -> assertThat(said("second")).doesNotContain("unreachable"));
  }

  /// Peers reach the first node only through the proxy, and it cannot dial them.
  private NodeOptions firstBehindProxy(NodeOptions usual) {
    JsonObject settings =
        new JsonObject()
            .put("data", usual.data().toString())
            .put("http.port", 0)
            .put("http.instances", 1)
            .put("http.trust_forwarded_for", true)
            .put("p2p.listen", List.of());
    if (usual.data().endsWith("first")) {
      settings.put("access", "private").put("http.url", "http://127.0.0.1:" + port);
    }
    return NodeOptions.fromJson(settings);
  }

  private static String site(int from, int to, String directives) {
    return String.format(
        Locale.ROOT,
        "server { listen 127.0.0.1:%d; location / { proxy_pass http://127.0.0.1:%d; %s } }",
        from,
        to,
        directives);
  }

  private void proxy(String sites) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("nginx.conf"),
            """
            daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
            http {
              access_log off; client_body_temp_path tmp; proxy_temp_path tmp;
              fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
              client_body_buffer_size 256k;
            """
                + sites
                + "}");
    nginx =
        new ProcessBuilder("nginx", "-p", directory.toString(), "-c", file.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("nginx.log").toFile())
            .start();
    await().ignoreExceptions().untilAsserted(() -> new Socket("127.0.0.1", port).close());
  }

  private void stopProxy() {
    nginx.destroyForcibly().onExit().join();
  }

  private InProcessCli.Result run(String node, String... options) {
    Stream<String> words = Stream.of("doctor", "--data", network.data(node).toString());
    return new InProcessCli().run(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
  }

  private String said(String node) {
    String out = run(node).out();
    System.out.println(out);
    return out.replaceAll("\\s+", " ");
  }

  private String doctor(int exitCode) {
    InProcessCli.Result result = run("first");
    System.out.println(result.out());
    assertThat(result.code()).as(result.toString()).isEqualTo(exitCode);
    return result.out().replaceAll("\\s+", " ");
  }
}
