package dev.parley.compat.demos;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.FreePort;
import dev.parley.OptionsEditor;
import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.compat.demos.mail.MailOptions;
import dev.parley.compat.demos.server.SocketLimits;
import dev.parley.compat.demos.server.SocketOptions;
import dev.parley.compat.demos.server.TestSocket;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions.Network;
import dev.parley.compat.demos.server.signaling.SignalingServerOptions;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.BlockedLoops;
import dev.parley.node.CannotStartException;
import dev.parley.node.Parley;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.Warning;
import dev.parley.node.config.Extension;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpOptions.OperationsListener;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node that serves clients of Demos.
class DemosServersTest {

  private static final String DISCOVER = "{\"type\":\"discover\",\"payload\":{}}";

  private static final SocketOptions ANY_PORT =
      new SocketOptions("127.0.0.1", 0, false, SocketLimits.DEFAULT);
  private static final DemosServerOptions SIGNALING =
      DemosServerOptions.NONE.withSignaling(SignalingServerOptions.DEFAULT.withSockets(ANY_PORT));

  @TempDir private Path directory;

  private Vertx vertx;
  private BlockedLoops loops;

  @BeforeEach
  void start() {
    vertx = Vertx.vertx(BlockedLoops.options());
    loops = BlockedLoops.watch(vertx);
  }

  @AfterEach
  void stop() {
    await(vertx.close());
    loops.requireNone();
  }

  private NodeOptions options(String name, Set<NodeRole> roles) {
    return NodeOptions.at(directory.resolve(name))
        .withRoles(roles)
        .withHttp(HttpOptions.defaults().listenOn("127.0.0.1", 0).withInstances(1))
        .withNetwork(
            NetworkOptions.DEFAULT.withListen(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0"))))
        .withExtensions(List.of(SIGNALING));
  }

  private static int signaling(Parley node) {
    return node.listeners().get("demos-signaling").getPort();
  }

  private static String get(int port, String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + port + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
        .body();
  }

  @Test
  void a_node_reports_the_addresses_and_counts_of_its_demos_servers() throws Exception {
    OperationsListener metrics = new OperationsListener("127.0.0.1", FreePort.next());
    NodeOptions options = options("a", NodeRole.DEFAULT);
    Parley node =
        await(Parley.create(vertx, options.withHttp(options.http().withOperations(metrics))));

    try (TestSocket client = TestSocket.connect(signaling(node))) {
      client.send(DISCOVER);
      assertThat(client.read()).contains("\"peers\":[]");
      assertThat(get(node.httpPort(), "/health/ready"))
          .contains("\"listening\":{\"demos-signaling\":" + signaling(node) + "}");
      assertThat(get(metrics.port(), "/metrics"))
          .contains("parley_demos_sockets{server=\"signaling\"} 1.0")
          .contains("parley_demos_received_total{server=\"signaling\"} 1.0");
    }
    await(node.close());
    assertThat(node.listeners()).isEmpty();
  }

  @Test
  void demos_servers_need_neither_records_nor_peers() {
    Parley node = await(Parley.create(vertx, options("a", Set.of())));
    Parley other = await(Parley.create(vertx, options("b", Set.of())));

    assertThat(node.httpPort()).isEqualTo(-1);
    assertThat(signaling(node)).isNotEqualTo(signaling(other));
    try (TestSocket client = TestSocket.connect(signaling(node))) {
      client.send(DISCOVER);
      assertThat(client.read()).contains("\"peers\":[]");
      await(node.close());
      assertThat(client.isHungUp()).isTrue();
    }
    await(other.close());
  }

  @Test
  void both_servers_share_one_mail_store() {
    L2psServerOptions l2ps =
        OptionsEditor.with(
            L2psServerOptions.DEFAULT.withSockets(ANY_PORT),
            "networks",
            List.of(new Network("one", Set.of())));
    NodeOptions options = options("a", Set.of()).withExtensions(List.of(SIGNALING.withL2ps(l2ps)));
    Parley node = await(Parley.create(vertx, options));

    assertThat(node.listeners().keySet()).containsExactly("demos-signaling", "demos-l2ps");
    try (TestSocket client = TestSocket.connect(node.listeners().get("demos-l2ps").getPort())) {
      client.send(DISCOVER);
      assertThat(client.read()).contains("Register before discovering peers");
    }
    await(node.close());
  }

  @Test
  void a_loss_of_mail_is_a_warning_of_the_node_until_the_operator_accepts_it() throws IOException {
    NodeOptions options = options("a", Set.of(NodeRole.STORE));
    assertThat(warningsAtStart(options)).isEmpty();

    Files.writeString(MailOptions.directory(options.data()).resolve("DAMAGE"), "missing 3\n");
    assertThat(warningsAtStart(options)).containsExactly(Warning.Code.RECORDS_MISSING);

    new InProcessCli().run("repair", "--accept-loss", "--data", options.data().toString());
    assertThat(warningsAtStart(options)).isEmpty();
  }

  private List<Warning.Code> warningsAtStart(NodeOptions options) {
    Parley node = await(Parley.create(vertx, options));
    StoreStats stats = await(new ReaderClient(vertx, Addresses.of(node.peerId()), 1).stats());
    await(node.close());
    return stats.warnings().stream().map(Warning::code).toList();
  }

  @Test
  void the_repair_command_rebuilds_the_mail_too() {
    NodeOptions options = options("a", Set.of(NodeRole.STORE));
    await(Parley.create(vertx, options).compose(Parley::close));

    Result result =
        new InProcessCli().run("repair", "--rebuild", "--data", options.data().toString());

    assertThat(result.code()).as(result.err()).isZero();
    assertThat(result.out()).contains(MailOptions.directory(options.data()).toString());
  }

  @Test
  void a_failed_start_closes_the_mail() {
    SocketOptions foreign = ANY_PORT.listenOn("192.0.2.1", 0);
    Extension failing = SIGNALING.withSignaling(SIGNALING.signaling().withSockets(foreign));
    NodeOptions options = options("a", Set.of());

    assertThat(failure(Parley.create(vertx, options.withExtensions(List.of(failing)))))
        .isInstanceOf(CannotStartException.class)
        .hasMessageStartingWith("cannot listen for demos-signaling: ");
    await(Parley.create(vertx, options).compose(Parley::close));
  }

  @Test
  void a_node_needs_a_role_or_an_extension() {
    NodeOptions nothing = options("a", Set.of()).withExtensions(List.of());

    assertThat(failure(Parley.create(vertx, nothing)))
        .hasMessage("roles must name at least one role");
  }

  @Test
  void a_node_without_the_extension_opens_no_demos_port() {
    NodeOptions options = options("a", Set.of(NodeRole.STORE)).withExtensions(List.of());
    Parley node = await(Parley.create(vertx, options));

    assertThat(node.listeners()).isEmpty();
    await(node.close());
  }

  @Test
  void the_http_server_does_not_share_the_signaling_port(@TempDir Path own) {
    JsonObject port = JsonObject.of("port", FreePort.next());
    JsonObject settings =
        JsonObject.of(
            "data",
            own.toString(),
            "roles",
            JsonArray.of("store", "http", "demos-signaling"),
            "http",
            port,
            "demos",
            JsonObject.of("signaling", port));

    assertThatThrownBy(() -> await(Parley.create(vertx, NodeOptions.fromJson(settings))))
        .hasMessageContaining("the port is in use");
  }
}
