package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.config.NodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Peers connect through the HTTP port.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class WebSocketPeersTest {

  @TempDir private Path directory;

  private Vertx vertx;
  private TestNetwork nodes;

  @BeforeEach
  void prepare(Vertx vertx) {
    this.vertx = vertx;
    nodes = TestNetwork.empty(vertx, directory);
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void the_timeouts_and_limits_of_http_leave_a_peer_connected() throws IOException {
    Parley node =
        nodes.startOnWebSocket(
            "http.idle_timeout=1s",
            "http.instances=1",
            "http.limits.ip_connections=2",
            "p2p.sync_interval=1m");
    Parley peer = nodes.dialling(node);
    NetworkState.Peer before = nodes.state(node).peers().getFirst();

    List<Socket> idle = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      idle.add(new Socket("127.0.0.1", node.httpPort()));
    }
    for (Socket socket : idle) {
      try (socket) {
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
      }
    }

    nodes.replicate(node, peer);
    assertThat(before.address()).matches("/ip4/127.0.0.1/tcp/\\d+/ws");
    assertThat(nodes.state(node).peers().getFirst().address()).isEqualTo(before.address());
  }

  @Test
  void a_node_announces_the_address_that_follows_from_its_url() throws IOException {
    Parley node =
        nodes.startOnWebSocket(
            "access=open", "p2p.websocket=on", "http.url=https://a.example/chat");
    String address = "/dns/a.example/tcp/443/tls/ws/http-path/chat%2F/p2p/" + node.peerId();

    assertThat(node.peerAddresses()).containsExactly(address);
    assertThat(nodes.state(node).addresses()).containsExactly(address);
    assertThat(nodes.state(node).discovery().openToStrangers()).isTrue();
    URI url = URI.create("http://127.0.0.1:" + node.httpPort() + "/node");
    try (InputStream answer = url.toURL().openStream()) {
      String json = new String(answer.readAllBytes(), StandardCharsets.UTF_8);
      assertThat(new JsonObject(json).encode()).contains(address);
    }
  }

  @Test
  void a_node_joins_a_private_network_whose_only_port_is_that_of_http() {
    int port = FreePort.next();
    URI url = URI.create("http://127.0.0.1:" + port);
    try (TestNetwork network =
        TestNetwork.found(
            vertx,
            directory,
            options -> {
              NodeOptions closed = options.withNetwork(options.network().withListen(List.of()));
              return options.data().endsWith("first")
                  ? closed.withHttp(closed.http().listenOn("127.0.0.1", port)).withUrl(url)
                  : closed;
            })) {
      Parley second = network.addNode("second");

      await()
          .untilAsserted(() ->
              assertThat(nodes.state(second).peers())
                  .extracting(NetworkState.Peer::address)
                  .containsExactly(Multiaddr.ofUrl(url).toString()));
      network.converged();
    }
  }

  @Test
  void nodes_replicate_through_a_router_below_a_prefix() throws IOException {
    Parley node = nodes.startOnWebSocket("access=local", "http.listen=false");
    Router router = Router.router(vertx);
    router.route("/chat/*").subRouter(node.router());
    HttpServerOptions options = new HttpServerOptions().setCompressionSupported(true);
    int port =
        await(vertx.createHttpServer(options).requestHandler(router).listen(0, "127.0.0.1"))
            .actualPort();

    nodes.replicate(node, nodes.dialling(node, "http://127.0.0.1:" + port + "/chat"));
    try (RawWebSocket withoutSlash = RawWebSocket.open(new Socket("127.0.0.1", port), "/chat")) {
      assertThat(withoutSlash.isAdmitted()).isTrue();
    }
  }

  @Test
  void a_node_that_stops_closes_its_web_sockets() throws IOException {
    Parley node = nodes.startOnWebSocket();
    Parley peer = nodes.dialling(node);
    try (RawWebSocket inHandshake = RawWebSocket.open(node.httpPort())) {
      assertThat(inHandshake.isAdmitted()).isTrue();
      assertThat(inHandshake.head()).contains("Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");

      await(node.close());

      inHandshake.awaitClose();
      await().until(() -> nodes.state(peer).peers().isEmpty());
    }
  }

  @Test
  void a_process_without_the_role_p2p_says_so() throws IOException {
    assertThat(refusalBy(nodes.startOnWebSocket("roles=store,http")))
        .contains("does not have the role p2p");
  }

  @Test
  void the_setting_turns_it_off() throws IOException {
    Parley node = nodes.startOnWebSocket("p2p.websocket=off", "http.url=https://a.example");

    assertThat(refusalBy(node)).contains("p2p.websocket");
    assertThat(node.peerAddresses()).isEmpty();
  }

  private static String refusalBy(Parley node) throws IOException {
    try (RawWebSocket socket = RawWebSocket.open(node.httpPort())) {
      assertThat(socket.status()).isEqualTo(403);
      JsonObject problem = new JsonObject(socket.body());
      assertThat(problem.getString("code")).isEqualTo("peers_refused");
      return problem.getString("detail");
    }
  }
}
