package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.config.NodeOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Two nodes lose each other, and their users go on changing one group.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class SplitNetworkIT {

  private static final UnaryOperator<NodeOptions> FORGETS_PEERS =
      options -> options.withNetwork(options.network().withRememberPeers(false));

  @TempDir private Path data;

  private TestNetwork network;

  @BeforeEach
  void start(Vertx vertx) {
    network = TestNetwork.empty(vertx, data);
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private static TestDevice at(Parley node, TestDevice device) {
    return TestDevice.of(
        TestNetwork.url(node), InstantSource.system(), device.key(), device.store());
  }

  private static TestDevice person(Parley node) {
    TestDevice person = TestDevice.create(TestNetwork.url(node), InstantSource.system());
    person.check();
    return person;
  }

  @Test
  void a_member_removed_and_added_in_different_partitions_reads_the_messages_sent_to_them() {
    Parley here = network.addNode("here", FORGETS_PEERS);
    TestDevice alice = person(here);
    TestDevice bob = person(here);
    TestDevice carol = person(here);
    Map<Address, Role> members = Map.of(bob.address(), Role.ADMIN, carol.address(), Role.MEMBER);
    Hash group =
        await(alice.client().plain().groups().create(ChatKind.GROUP, "Tea", members)).chat();
    network.addNode("there", FORGETS_PEERS);
    network.converged();
    network.stop("there");

    Parley apart = network.start("there", FORGETS_PEERS);
    TestDevice bobApart = at(apart, bob);
    await(alice.client().plain().groups().remove(group, carol.address()));
    alice.seesChange(group);
    alice.send(group, "without Carol");
    await(bobApart.client().plain().groups().add(group, carol.address(), Role.MEMBER));
    bobApart.send(group, "with Carol");
    network.stop("there");

    network.addNode("there", FORGETS_PEERS);
    network.converged();
    TestDevice carolAgain = at(here, carol);
    // The node may still be replaying the group.
    await().ignoreExceptions().until(() -> carolAgain.texts(group).contains("with Carol"));
    alice.seesChange(group);
    alice.send(group, "welcome back");

    assertThat(carolAgain.texts(group))
        .doesNotContain("without Carol")
        .endsWith("with Carol", "welcome back");
    assertThat(carolAgain.canOpen(group, alice)).containsExactly("with Carol", "welcome back");
  }

  @Test
  void a_newcomer_gets_the_history_that_was_written_in_another_partition() {
    Parley here = network.addNode("here", FORGETS_PEERS);
    TestDevice alice = person(here);
    TestDevice bob = person(here);
    TestDevice carol = person(here);
    Hash group = alice.createsGroup(true, bob);
    network.addNode("there", FORGETS_PEERS);
    network.converged();
    network.stop("there");

    at(network.start("there", FORGETS_PEERS), bob).send(group, "there");
    alice.send(group, "here");
    await(alice.groups().add(group, carol.address(), Role.MEMBER));
    network.stop("there");
    network.addNode("there", FORGETS_PEERS);
    network.converged();
    at(here, carol).accepts(group).visits(group);
    at(here, alice).visits(group);

    assertThat(at(here, carol).texts(group)).containsExactly("there", "here");
  }
}
