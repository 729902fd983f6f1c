package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.network.LinkClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Real nodes of a private network, which find each other without settings.
@ExtendWith(VertxExtension.class)
@Tag("slow")
class PrivatePeersOnTcpTest {

  private static final int PEOPLE = 100;

  @TempDir private Path directory;

  @Test
  void a_hundred_people_use_one_link_at_once_on_three_nodes_and_all_nodes_end_equal(Vertx vertx) {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      List<Parley> nodes =
          List.of(network.first(), network.addNode("second"), network.addNode("third"));
      JoinLink link = network.link(Terms.NONE.with(Term.USES, PEOPLE));
      network.converged();
      await().until(() -> nodes.stream().allMatch(node -> network.state(node).peers().size() == 2));

      List<Future<?>> joins = new ArrayList<>();
      for (int i = 0; i < PEOPLE; i++) {
        Parley node = nodes.get(i % nodes.size());
        joins.add(LinkClient.of(network.client(node, SigningKey.random())).join(link));
      }
      await(Future.all(joins));

      network.converged();
      assertThat(nodes)
          .allSatisfy(node -> assertThat(network.roster(node).members()).hasSize(PEOPLE + 1));
    }
  }

  @Test
  void a_removed_node_is_cut_off_learns_why_and_stays_in_the_contacts(Vertx vertx) {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      Parley second = network.addNode("second");
      network.converged();
      Address address = Signatures.addressOf(second.peerId());

      network.byRoot(OpType.REMOVE, address, Role.NODE, Terms.NONE);

      await()
          .until(() ->
              network
                      .<RosterSummary>ask(
                          Addresses.of(second.peerId()).reader(), new Query.CurrentRoster())
                      .node(address)
                  == null);
      NetworkState state = network.state(network.first());
      assertThat(state.peers()).isEmpty();
      assertThat(state.contacts())
          .extracting(NetworkState.Contact::id)
          .containsExactly(second.peerId().toString());
    }
  }
}
