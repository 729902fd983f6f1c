package dev.parley.node.roster;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.config.NodeRole;
import dev.parley.protocol.Address;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The node revokes the root key's links an hour after they have ended.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class EndedLinksTest {

  private volatile Duration ahead = Duration.ZERO;
  private final InstantSource clock = () -> Instant.now().plus(ahead);

  @TempDir private Path directory;

  private Vertx vertx;
  private TestNetwork network;

  @BeforeEach
  void found(Vertx vertx) {
    this.vertx = vertx;
    network =
        TestNetwork.found(
            vertx,
            directory,
            options -> options.withClock(clock).withRoles(Set.of(NodeRole.STORE, NodeRole.HTTP)));
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private Address usedUpLink(int uses) {
    JoinLink link = network.link(Terms.NONE.with(Term.USES, uses));
    for (int i = 0; i < uses; i++) {
      network.join(network.first(), link);
    }
    return link.key().address();
  }

  private List<Address> linksAfter(Duration time) {
    ahead = time;
    LocalNode node = new LocalNode(vertx, network.first().peerId(), network.data("first"), clock);
    await(new EndedLinks(node, network.id()).revoke());
    Query.Invitations all = new Query.Invitations(network.root().address(), network.id(), 99, null);
    return await(new ReaderClient(vertx, node.addresses(), 1).ask(all)).invitations().stream()
        .map(Invitation::address)
        .toList();
  }

  @Test
  void a_link_is_revoked_after_an_hour_and_all_who_came_by_it_stay() {
    int joins = 2 * Limits.PREV_OPS + 1;
    Address used = usedUpLink(joins);
    Address live = network.first().firstLink().key().address();

    assertThat(linksAfter(Duration.ofMinutes(30))).containsExactlyInAnyOrder(used, live);
    assertThat(linksAfter(Duration.ofMinutes(61))).containsExactly(live);
    assertThat(network.roster(network.first()).members()).hasSize(joins + 1);
  }

  @Test
  void a_node_that_is_catching_up_revokes_nothing() {
    Address used = usedUpLink(1);
    NetworkState alone = NetworkState.ALONE;
    NetworkState behind =
        new NetworkState(
            List.of(),
            true,
            List.of(),
            List.of(),
            alone.gossip(),
            alone.sync(),
            alone.discovery(),
            NetworkState.Files.NONE,
            NetworkState.Received.NONE);
    vertx
        .eventBus()
        .consumer(Addresses.of(network.first().peerId()).network(), ask -> ask.reply(behind));

    assertThat(linksAfter(Duration.ofHours(2))).contains(used);
  }

  @Test
  void a_node_that_is_cut_off_from_the_other_nodes_revokes_nothing() {
    Address used = usedUpLink(1);
    network.byRoot(OpType.ADD, SigningKey.random().address(), Role.NODE, Terms.NONE);

    assertThat(linksAfter(Duration.ofHours(2))).contains(used);
  }

  @Test
  void a_node_without_the_root_key_revokes_nothing() throws IOException {
    Address used = usedUpLink(1);
    Files.delete(RootKeyFile.in(network.data("first")));

    assertThat(linksAfter(Duration.ofHours(2))).contains(used);
  }

  @Test
  void an_unconfirmed_jump_of_the_clock_revokes_nothing() {
    Address live = network.first().firstLink().key().address();

    assertThat(linksAfter(Duration.ofDays(730))).contains(live);
  }
}
