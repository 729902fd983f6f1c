package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.FreePort;
import dev.parley.OptionsEditor;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.PeerCommand;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeOptions;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Nodes that know only the URL of another node.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class DialByUrlTest {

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

  private void awaitBootstrap(Parley node, Parley peer) {
    await()
        .untilAsserted(() ->
            assertThat(nodes.state(node).discovery().bootstrap())
                .singleElement()
                .matches(one -> one.connected() && one.id().equals(peer.peerId().toString())));
  }

  private void awaitByWebSocket(Parley node, int peers) {
    await()
        .untilAsserted(() ->
            assertThat(nodes.state(node).peers())
                .extracting(NetworkState.Peer::address)
                .hasSize(peers)
                .allMatch(address -> address.endsWith("/ws")));
  }

  private String ask(Parley node, PeerCommand command) {
    return await(vertx.eventBus().<String>request(Addresses.of(node.peerId()).peers(), command))
        .body();
  }

  @Test
  void a_bootstrap_url_leads_to_whoever_answers_there_but_not_to_the_node_itself() {
    int port = FreePort.next();
    int own = FreePort.next();
    String urls = String.format(Locale.ROOT, "http://127.0.0.1:%d,http://127.0.0.1:%d", port, own);
    Parley node =
        nodes.startOnWebSocket("access=open", "http.port=" + own, "p2p.bootstrap=" + urls);

    Parley first = nodes.startOnWebSocket("access=open", "http.port=" + port);
    awaitBootstrap(node, first);
    assertThatThrownBy(() -> ask(node, new PeerCommand.RemoveBootstrap(first.peerId().toString())))
        .hasMessageContaining("p2p.bootstrap");
    await(first.close());
    Parley withAnotherKey = nodes.startOnWebSocket("access=open", "http.port=" + port);

    awaitBootstrap(node, withAnotherKey);
    assertThat(nodes.state(node).discovery().warnings()).isEmpty();
  }

  @Test
  void an_operator_adds_a_peer_by_its_url_and_is_told_what_fails() {
    Parley node = nodes.startOnWebSocket("access=open");
    Parley other = nodes.startOnWebSocket("access=open");
    String url = TestNetwork.url(other).toString();
    String own = TestNetwork.url(node).toString();

    assertThatThrownBy(() -> ask(node, new PeerCommand.AddBootstrap(url + "/wrong")))
        .hasMessageContaining("HTTP status 404");
    assertThatThrownBy(() -> ask(node, new PeerCommand.AddBootstrap(own)))
        .hasMessageContaining("this node itself");
    assertThat(ask(node, new PeerCommand.AddBootstrap(url))).isEqualTo(other.peerId().toString());

    awaitBootstrap(node, other);
    assertThat(directory.resolve("node0/peers.operator"))
        .content()
        .contains("/ws/p2p/" + other.peerId());
  }

  /// All nodes announce a port that accepts and never answers, as behind some firewalls.
  @Test
  void private_nodes_meet_by_their_urls_when_tcp_hangs_and_again_after_a_restart()
      throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      List<Multiaddr> hangs = List.of(Multiaddr.tcp("127.0.0.1", silent.getLocalPort()));
      UnaryOperator<NodeOptions> settings =
          options ->
              options.withNetwork(
                  OptionsEditor.with(
                          options.network().withListen(List.of()),
                          "announce",
                          hangs,
                          "kademlia",
                          false)
                      .withRememberPeers(false));
      try (TestNetwork network = TestNetwork.found(vertx, directory, settings)) {
        network.addNode("second");
        awaitByWebSocket(network.addNode("third"), 2);

        network.stop("third");
        // Nobody can dial it now.
        Parley home =
            network.start(
                "third",
                options ->
                    options.withNetwork(
                        OptionsEditor.with(
                            options.network(), "webSocket", NetworkOptions.WebSocketMode.OFF)));

        awaitByWebSocket(home, 2);
      }
    }
  }
}
