package dev.parley.node.http;

import static dev.parley.Wait.await;
import static dev.parley.node.http.PoolNodes.SECRET;
import static dev.parley.node.http.PoolNodes.inPool;
import static dev.parley.node.http.PoolNodes.signed;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Every backup has a node's key, so being a node of the roster must not open the pool.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class PoolSecretAttackTest {

  /// How a private P-256 key begins, as PKCS #8 in base64url.
  private static final String PRIVATE_KEY_PREFIX = "MEECAQAwEwYHKoZIzj0CAQ";

  @Test
  void nodes_of_the_roster_without_the_secret_get_neither_keys_nor_subscriptions(
      Vertx vertx, @TempDir Path directory) {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      SigningKey ada = network.addPerson(Role.MEMBER);
      subscribe(network.first(), ada, "phone");
      String own = push(network.first(), ada).getString("key");
      network.stop("first");
      Parley first = network.start("first", inPool(Duration.ZERO, SECRET));
      Parley without = network.addNode("without");
      Parley wrong =
          network.addNode("wrong", inPool(Duration.ZERO, "the secret of somebody else's pool"));
      network.converged();

      Parley honest = network.addNode("honest", inPool(Duration.ZERO, SECRET));

      awaitSubscriptions(honest, ada, 1);
      assertThat(network.state(first).discovery().pool())
          .containsExactly(honest.peerId().toString());
      for (Parley attacker : List.of(without, wrong)) {
        JsonObject seen = push(attacker, ada);
        assertThat(seen.getJsonArray("subscriptions")).isEmpty();
        assertThat(seen.getString("key")).isNotIn(own, push(first, ada).getString("key"));
      }
    }
  }

  @Test
  void a_backup_has_no_push_key_but_the_node_s_own_and_the_pool_restores_the_others(
      Vertx vertx, @TempDir Path directory) throws IOException {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      SigningKey ada = network.addPerson(Role.MEMBER);
      subscribe(network.first(), ada, "phone");
      network.stop("first");
      subscribe(network.start("first", inPool(Duration.ZERO, SECRET)), ada, "laptop");
      awaitSubscriptions(network.addNode("second", inPool(Duration.ZERO, SECRET)), ada, 2);
      network.stop("second");
      String data = network.data("second").toString();
      Path backups = directory.resolve("backups");

      succeeds("backup", "--data", data, "--to", backups.toString());

      try (Stream<Path> files = Files.walk(backups)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          assertThat(file).content(ISO_8859_1).doesNotContain(PRIVATE_KEY_PREFIX);
        }
      }
      assertThat(network.data("first").resolve("push.key")).content().contains(PRIVATE_KEY_PREFIX);
      Files.move(network.data("second"), directory.resolve("lost"));
      succeeds("restore", "--data", data, "--from", backups.toString());
      awaitSubscriptions(network.start("second", inPool(Duration.ZERO, SECRET)), ada, 2);
    }
  }

  private static void succeeds(String... words) {
    InProcessCli.Result result = new InProcessCli().run(words);
    assertThat(result.code()).as(result.toString()).isZero();
  }

  private static void subscribe(Parley node, SigningKey user, String browser) {
    JsonObject body = JsonObject.of("endpoint", "https://fcm.googleapis.com/" + browser);
    await().until(() -> signed(node, user, "POST", "/push", body).status() == 200);
  }

  private static void awaitSubscriptions(Parley node, SigningKey user, int count) {
    await()
        .ignoreExceptions()
        .until(() -> push(node, user).getJsonArray("subscriptions").size() == count);
  }

  private static JsonObject push(Parley node, SigningKey user) {
    return signed(node, user, "GET", "/push", null).json();
  }
}
