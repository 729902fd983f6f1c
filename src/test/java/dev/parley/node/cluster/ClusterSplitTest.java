package dev.parley.node.cluster;

import static dev.parley.Wait.await;
import static dev.parley.node.cluster.TestMember.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.infinispan.Cache;
import org.infinispan.context.Flag;
import org.jgroups.protocols.DISCARD;
import org.jgroups.stack.ProtocolStack;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Members lose each other for a while, as in a broken network or a long pause of a process.
@Tag("slow")
class ClusterSplitTest {

  @Test
  void after_a_split_all_listeners_are_reached_again() throws Exception {
    try (TestMember ada = TestMember.join(SECRET);
        TestMember bob = TestMember.join(SECRET, ada.port())) {
      ada.listen("ada");
      bob.listen("bob");
      List<String> newsAtAda = ada.listen("news");
      List<String> newsAtBob = bob.listen("news");
      ada.awaitAnswer("bob");

      DISCARD cut = new DISCARD().discardAll(true);
      ProtocolStack stack = bob.protocols();
      cut.setAddress(stack.getChannel().getAddress());
      stack.insertProtocolInStack(cut, stack.getTransport(), ProtocolStack.Position.ABOVE);
      ada.awaitMembers(1);
      bob.awaitMembers(1);
      // Each now remembers that it is the only one who listens to the news.
      for (TestMember member : List.of(ada, bob)) {
        member.listen("new at " + member.port());
        member.vertx().eventBus().publish("news", "alone");
      }
      cut.discardAll(false);

      ada.awaitAnswer("bob");
      bob.awaitAnswer("ada");
      ada.awaitAnswer("new at " + bob.port());
      bob.awaitAnswer("new at " + ada.port());
      await()
          .untilAsserted(() -> {
            ada.vertx().eventBus().publish("news", "from Ada");
            bob.vertx().eventBus().publish("news", "from Bob");
            assertThat(newsAtAda).contains("from Bob");
            assertThat(newsAtBob).contains("from Ada");
          });
    }
  }

  /// The state transfer of a merge brings subscriptions without an event.
  @Test
  void cached_routes_are_refreshed_after_a_topology_change() {
    try (TestMember ada = TestMember.join(SECRET);
        TestMember bob = TestMember.join(SECRET, ada.port())) {
      bob.listen("bob");
      ada.awaitAnswer("bob");
      Cache<String, Object> silent =
          ada.table().routes().withFlags(Flag.SKIP_LISTENER_NOTIFICATION);
      ada.listen("news");
      Object onlyAda = silent.get("news");
      List<String> newsAtBob = bob.listen("news");

      Object both = silent.put("news", onlyAda);
      ada.awaitAnswer("news");
      silent.put("news", both);
      newsAtBob.clear();

      try (TestMember _ = TestMember.join(SECRET, ada.port())) {
        await()
            .untilAsserted(() -> {
              ada.vertx().eventBus().publish("news", "from Ada");
              assertThat(newsAtBob).contains("from Ada");
            });
      }
    }
  }
}
