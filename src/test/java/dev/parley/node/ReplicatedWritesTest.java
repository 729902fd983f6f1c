package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.Draft;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.crypto.SigningKey;
import dev.parley.http.api.OtherNode;
import dev.parley.libp2p.Multiaddr;
import dev.parley.protocol.Access;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java client writes with {@link WriteConcern#REPLICATED} to whole nodes. */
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
    Parley first = startOpen("first", null);
    Parley second = startOpen("second", first);
    SigningKey key = SigningKey.random();
    Recipient self = new Recipient.Peer(key.address());
    ParleyClient atFirst = client(first, key);
    Receipt copied = send(client(second, key), self);
    await().atMost(PATIENCE).until(() -> await(atFirst.isStored(copied.key())));

    assertThat(send(atFirst, self).status()).as("asks no stranger").isEqualTo("committed");
    assertThat(send(client(second, key), self).status()).as("is refused").isEqualTo("committed");

    await(first.close());
    sendUntilReplicated(client(startOpen("first", second), key), self);
  }

  /** Starts a node that dials and lists a peer, unless that is null. */
  private Parley startOpen(String name, Parley peer) {
    ParleyOptions options = TestNetwork.options(directory.resolve(name)).withAccess(Access.OPEN);
    if (peer != null) {
      List<Multiaddr> addresses = peer.peerAddresses().stream().map(Multiaddr::parse).toList();
      options = options.withNetwork(options.network().withBootstrap(addresses));
      OtherNode other = new OtherNode(TestNetwork.url(peer).toString(), peer.peerId());
      options = options.withHttp(options.http().withOtherNodes(List.of(other)));
    }
    return await(Parley.create(vertx, options));
  }

  private ParleyClient client(Parley node, SigningKey key) {
    return ParleyClient.create(vertx, ClientOptions.of(TestNetwork.url(node), key));
  }
}
