package dev.parley.node.peers;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.Parley;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.network.PeerCommand;
import dev.parley.node.bus.network.PeerCommand.Refused;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.http.HttpOptions;
import dev.parley.protocol.Access;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An operator far away asks the node to dial machines in the network where it stands.
@ExtendWith(VertxExtension.class)
class OwnNetworkDialAttackTest {

  private static final String PEER = "/p2p/16Uiu2HAmLhLvBoYaoZfaMUKuibM6ac163GwKY74c5kiSLg5KvLpY";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/ip4/127.0.0.1/tcp/22",
        "/ip4/10.0.0.1/tcp/80",
        "/ip4/169.254.169.254/tcp/80",
        "/ip6/::1/tcp/22",
        "/ip6/fd00::1/tcp/22",
        "/dns4/localhost/tcp/22",
        "/dns4/printer/tcp/80",
        "/dns4/nas.local/tcp/80"
      })
  void a_public_node_does_not_dial_addresses_in_its_private_network(String address, Vertx vertx) {
    NetworkOptions network =
        NetworkOptions.DEFAULT.withListen(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
    NodeOptions options =
        NodeOptions.at(directory)
            .withAccess(Access.OPEN)
            .withRoles(Set.of(NodeRole.STORE, NodeRole.P2P))
            .withHttp(HttpOptions.defaults().listenOn("0.0.0.0", 3000))
            .withNetwork(network.withRememberPeers(false));
    Parley node = await(Parley.create(vertx, options));
    Future<?> answer =
        vertx
            .eventBus()
            .request(
                Addresses.of(node.peerId()).peers(), new PeerCommand.AddBootstrap(address + PEER));
    await().until(answer::isComplete);
    assertThat(((ReplyException) answer.cause()).failureCode())
        .isEqualTo(Refused.INVALID.ordinal());
    assertThat(answer.cause()).hasMessageContaining("inside of the node's own network");
  }
}
