package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.http.api.OtherNode;
import dev.parley.protocol.Access;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The Java client writes with [WriteConcern#REPLICATED] to whole nodes.
@Tag("slow")
class ReplicatedWritesTest {

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  private static Receipt send(ParleyClient client, Recipient to) {
    return await(client.send(to, Draft.text("hello"), WriteConcern.REPLICATED));
  }

  private static Receipt sendUntilReplicated(ParleyClient client, Recipient to) {
    return await().atMost(PATIENCE).until(() -> send(client, to), Receipt::isReplicated);
  }

  @Test
  void a_node_of_the_roster_confirms_while_it_runs() {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      SigningKey key = network.addPerson(Role.MEMBER);
      ParleyClient client = network.client(network.first(), key);
      Recipient group =
          new Recipient.Group(await(client.groups().create(ChatKind.GROUP, "Lunch")).chat());
      assertThat(send(client, group).status()).isEqualTo("committed");

      Parley second = network.addNode("second");
      Receipt replicated = sendUntilReplicated(client, group);
      assertThat(await(network.client(second, key).isStored(replicated.key()))).isTrue();

      network.stop("second");
      assertThat(send(client, group).status()).isEqualTo("committed");
    }
  }

  @Test
  void in_an_open_network_only_a_listed_node_confirms() {
    try (TestNetwork network = TestNetwork.empty(vertx, directory)) {
      Parley first = network.addNode("first", options -> options.withAccess(Access.OPEN));
      Parley second = network.addNode("second", listing(first));
      SigningKey key = SigningKey.random();
      Recipient self = new Recipient.Peer(key.address());
      ParleyClient atFirst = network.client(first, key);
      ParleyClient atSecond = network.client(second, key);
      send(atSecond, self);
      network.converged();

      assertThat(send(atFirst, self).status()).as("asks no stranger").isEqualTo("committed");
      assertThat(send(atSecond, self).status()).as("is refused").isEqualTo("committed");

      network.stop("first");
      sendUntilReplicated(network.client(network.addNode("first", listing(second)), key), self);
    }
  }

  private static UnaryOperator<NodeOptions> listing(Parley peer) {
    OtherNode other = new OtherNode(TestNetwork.url(peer).toString(), peer.peerId());
    return options ->
        options
            .withAccess(Access.OPEN)
            .withHttp(OptionsEditor.with(options.http(), "otherNodes", List.of(other)));
  }
}
