package dev.parley.node.http;

import static dev.parley.Wait.await;
import static dev.parley.node.http.PoolNodes.SECRET;
import static dev.parley.node.http.PoolNodes.inPool;
import static dev.parley.node.http.PoolNodes.signed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Every backup has a node's key, so being a node of the roster must not open the pool. */
@Tag("slow")
@ExtendWith(VertxExtension.class)
class PoolSecretAttackTest {

  @Test
  void nodes_of_the_roster_without_the_secret_get_neither_keys_nor_subscriptions(
      Vertx vertx, @TempDir Path directory) {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      SigningKey ada = network.addPerson(Role.MEMBER);
      JsonObject body = JsonObject.of("endpoint", "https://fcm.googleapis.com/ada");
      await().until(() -> signed(network.first(), ada, "POST", "/push", body).status() == 200);
      String own = push(network.first(), ada).getString("key");
      network.stop("first");
      Parley first = network.start("first", inPool(Duration.ZERO, SECRET));
      Parley without = network.addNode("without");
      Parley wrong =
          network.addNode("wrong", inPool(Duration.ZERO, "the secret of somebody else's pool"));
      network.converged();

      Parley honest = network.addNode("honest", inPool(Duration.ZERO, SECRET));

      await()
          .ignoreExceptions()
          .until(() -> push(honest, ada).getJsonArray("subscriptions").size() == 1);
      assertThat(network.state(first).discovery().pool())
          .containsExactly(honest.peerId().toString());
      for (Parley attacker : List.of(without, wrong)) {
        JsonObject seen = push(attacker, ada);
        assertThat(seen.getJsonArray("subscriptions")).isEmpty();
        assertThat(seen.getString("key")).isNotIn(own, push(first, ada).getString("key"));
      }
    }
  }

  private static JsonObject push(Parley node, SigningKey user) {
    return signed(node, user, "GET", "/push", null).json();
  }
}
