package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.Purge;
import dev.parley.client.network.StorageUsage;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node of the roster fills the stores of the others with records of keys that it makes up.
@Tag("slow")
class DiskFloodAttackTest {

  private static final long FLOOD_BYTES = 6_000_000;

  private static final List<String> HONEST = List.of("first", "second", "third");

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    await(vertx.close());
  }

  @Test
  void an_admin_sees_who_floods_removes_it_and_gets_the_space_back(@TempDir Path directory) {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      List<Parley> honest =
          List.of(network.first(), network.addNode("second"), network.addNode("third"));
      Parley hostile = network.addNode("hostile");
      SigningKey ada = network.addPerson(Role.ADMIN);
      List<NetworkClient> admin =
          honest.stream().map(node -> NetworkClient.of(network.client(node, ada))).toList();

      network.flood(hostile, ada.address(), FLOOD_BYTES);

      for (NetworkClient at : admin) {
        await().ignoreExceptions().until(() -> await(at.storage(10)).strangers() > FLOOD_BYTES);
      }
      HONEST.forEach(node -> assertThat(network.diskBytes(node)).isGreaterThan(FLOOD_BYTES));
      // Honest nodes pass the flood on, but at least one of them had it from its source.
      await()
          .ignoreExceptions()
          .until(() -> admin.stream().anyMatch(at -> blames(await(at.storage(10)), hostile)));

      await(admin.getFirst().remove(Signatures.addressOf(hostile.peerId())));
      await(admin.getFirst().purge(new Purge(List.of(), List.of(), List.of(), true)));

      for (int i = 0; i < honest.size(); i++) {
        String node = HONEST.get(i);
        NetworkClient at = admin.get(i);
        await().ignoreExceptions().until(() -> await(at.storage(10)).strangers() == 0);
        await().ignoreExceptions().until(() -> network.diskBytes(node) < FLOOD_BYTES / 4);
        assertThat(await(at.get()).nodes()).hasSize(honest.size());
      }
    }
  }

  private static boolean blames(StorageUsage storage, Parley node) {
    return storage.peers().stream()
        .anyMatch(peer -> peer.peerId().equals(node.peerId()) && peer.strangerBytes() > 0);
  }
}
