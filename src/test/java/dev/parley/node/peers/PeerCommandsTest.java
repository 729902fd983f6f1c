package dev.parley.node.peers;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.OptionsEditor;
import dev.parley.Wait;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.Parley;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Committed;
import dev.parley.node.bus.network.NetworkQuery;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.PeerCommand;
import dev.parley.node.bus.network.PeerCommand.Refused;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.http.HttpOptions;
import dev.parley.protocol.Access;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What operators ask of the peer-to-peer side, with real nodes.
@Tag("slow")
@ExpectedErrors("the disk is nearly full")
class PeerCommandsTest {

  private static final String STRANGER = "16Uiu2HAmLhLvBoYaoZfaMUKuibM6ac163GwKY74c5kiSLg5KvLpY";

  private static final String OTHER = "16Uiu2HAmG9wtyMGxaa9h7tQBJXvKBkL61stVuarXiiPg7pVjtwiW";

  private final Vertx vertx = Vertx.vertx();
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  @Test
  void an_added_peer_is_dialled_at_once_and_after_a_restart() {
    Parley one = node("one");
    Parley other = node("other");
    String address = other.peerAddresses().getFirst();
    assertThat(this.<String>ask(one, new PeerCommand.AddBootstrap(address)))
        .isEqualTo(other.peerId().toString());
    untilConnected(one, 1);
    assertThat(state(one).discovery().bootstrap())
        .allMatch(peer -> peer.connected() && !peer.fixed());
    await(one.close());
    Parley again = node("one");
    untilConnected(again, 1);
    ask(again, new PeerCommand.RemoveBootstrap(other.peerId().toString()));
    assertThat(state(again).discovery().bootstrap()).isEmpty();
  }

  @Test
  void an_unreachable_added_peer_shows_the_reason() {
    Parley one = node("one");
    ask(one, new PeerCommand.AddBootstrap("/ip4/127.0.0.1/tcp/1/p2p/" + STRANGER));
    ask(one, new PeerCommand.AddBootstrap("/dns4/localhost/tcp/1/p2p/" + OTHER));
    await()
        .untilAsserted(() ->
            assertThat(state(one).discovery().bootstrap())
                .extracting(NetworkState.Bootstrap::failure)
                .containsExactly("refused", "other"));
  }

  @Test
  void a_blocked_peer_is_disconnected_and_stays_away() {
    Parley one = node("one");
    Parley other = node("other");
    String peer = other.peerId().toString();
    ask(one, new PeerCommand.AddBootstrap(other.peerAddresses().getFirst()));
    untilConnected(one, 1);
    ask(one, new PeerCommand.Block(peer));
    untilConnected(one, 0);
    await(one.close());
    Parley again = node("one");
    assertThat(state(again).discovery().blocked())
        .containsExactly(new NetworkState.Blocked(peer, false));
    await().until(() -> state(again).discovery().bootstrap().getFirst().failure().equals("denied"));
    ask(again, new PeerCommand.Unblock(peer));
    untilConnected(again, 1);
  }

  @Test
  void gossip_consumes_the_records_of_the_writer_only_while_there_are_peers() {
    Parley one = node("one");
    Parley other = node("other");
    String peer = other.peerId().toString();
    assertThat(gossipHasConsumer(one)).isFalse();

    ask(one, new PeerCommand.AddBootstrap(other.peerAddresses().getFirst()));
    await().until(() -> gossipHasConsumer(one));
    ask(one, new PeerCommand.Block(peer));
    await().until(() -> !gossipHasConsumer(one));
    ask(one, new PeerCommand.Unblock(peer));
    await().until(() -> gossipHasConsumer(one));
  }

  /// The consumer never replies, so a request that reaches it times out.
  private boolean gossipHasConsumer(Parley node) {
    Throwable failure =
        Wait.failure(
            vertx
                .eventBus()
                .request(
                    Addresses.of(node.peerId()).stamped(),
                    new Committed(List.of()),
                    new DeliveryOptions().setSendTimeout(500)));
    return ((ReplyException) failure).failureType() == ReplyFailure.TIMEOUT;
  }

  @Test
  void impossible_commands_give_an_error() {
    Parley one = node("one");
    assertRefused(one, new PeerCommand.Block("x"), Refused.INVALID);
    assertRefused(one, new PeerCommand.AddBootstrap("/ip4/1.2.3.4/tcp/1"), Refused.INVALID);
    assertRefused(one, new PeerCommand.Block(one.peerId().toString()), Refused.INVALID);
    assertRefused(
        one, new PeerCommand.AddBootstrap(one.peerAddresses().getFirst()), Refused.INVALID);
  }

  @Test
  void a_local_node_adds_no_peer_on_another_machine() {
    Parley one = node(options("one", network()));
    PeerCommand add = new PeerCommand.AddBootstrap("/ip4/192.0.2.1/tcp/4001/p2p/" + STRANGER);

    assertRefused(one, add, Refused.INVALID);
  }

  @Test
  void a_local_node_does_not_dial_a_peer_that_was_added_while_it_was_open() {
    Parley open = node(options("one", network()).withAccess(Access.OPEN));
    ask(open, new PeerCommand.AddBootstrap("/ip4/192.0.2.1/tcp/4001/p2p/" + STRANGER));
    await(open.close());

    Parley local = node(options("one", network()).withAccess(Access.LOCAL));

    await().until(() -> state(local).discovery().bootstrap().getFirst().failure().equals("denied"));
  }

  @Test
  void peers_from_the_settings_cannot_be_removed() {
    Multiaddr named = Multiaddr.parse("/ip4/192.0.2.1/tcp/4001/p2p/" + STRANGER);
    Parley one =
        node(
            options("one", OptionsEditor.with(network(), "bootstrap", List.of(named)))
                .withAccess(Access.OPEN));
    assertRefused(one, new PeerCommand.RemoveBootstrap(STRANGER), Refused.IN_SETTINGS);
    NetworkOptions denying =
        network().withRules(network().rules().withDeniedPeers(List.of(named.peer())));
    Parley other = node(options("other", denying));
    assertRefused(other, new PeerCommand.Unblock(STRANGER), Refused.IN_SETTINGS);
  }

  private void assertRefused(Parley node, PeerCommand command, Refused why) {
    Future<Message<Object>> answer = send(node, command);
    await().until(answer::isComplete);
    assertThat(answer.cause()).isInstanceOf(ReplyException.class);
    assertThat(((ReplyException) answer.cause()).failureCode()).isEqualTo(why.ordinal());
  }

  private Future<Message<Object>> send(Parley node, PeerCommand command) {
    Addresses addresses = Addresses.of(node.peerId());
    return vertx.eventBus().request(addresses.peers(), command);
  }

  @SuppressWarnings("unchecked")
  private <T> T ask(Parley node, PeerCommand command) {
    return (T) await(send(node, command)).body();
  }

  private NetworkState state(Parley node) {
    return await(
            vertx
                .eventBus()
                .<NetworkState>request(Addresses.of(node.peerId()).network(), new NetworkQuery()))
        .body();
  }

  private void untilConnected(Parley node, int peers) {
    await().until(() -> state(node).peers().size() == peers);
  }

  private static NetworkOptions network() {
    return OptionsEditor.with(
            NetworkOptions.DEFAULT.withListen(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0"))),
            "kademlia",
            false)
        .withRememberPeers(false);
  }

  private NodeOptions options(String name, NetworkOptions network) {
    return NodeOptions.at(directory.resolve(name))
        .withRoles(Set.of(NodeRole.STORE, NodeRole.P2P))
        .withHttp(HttpOptions.defaults())
        .withNetwork(OptionsEditor.with(network, "syncInterval", Duration.ofHours(1)));
  }

  private Parley node(String name) {
    return node(options(name, network()));
  }

  private Parley node(NodeOptions options) {
    return await(Parley.create(vertx, options));
  }
}
