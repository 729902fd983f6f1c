package dev.parley.node.http.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestUser;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.NodeIdentity;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What members learn of their network.
class NetworkApiTest {

  @TempDir private static Path directory;
  private static PrivateHttpNode network;

  @BeforeAll
  static void start() {
    network = new PrivateHttpNode(directory);
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  private final HttpTestUser ben = network.member();

  @Test
  void describes_the_network_the_caller_and_the_nodes() {
    NodeIdentity said =
        new NodeIdentity(
            "Boathouse", "https://club.example", List.of("/dns4/club.example/tcp/4001"));
    HttpTestUser node = new HttpTestUser(network.node, network.node.key);
    Identity unsigned = Identity.of(said.encode(), node.unsigned(node.ts));
    Signed signed =
        new Signed(
            node.address(),
            node.ts,
            network.node.id,
            1,
            node.key.sign(1, SigningString.ofRecord(unsigned)),
            0);
    network.node.store(List.of(Identity.of(said.encode(), signed)));
    ben.send(ben.address(), "note");

    JsonObject json = ben.get("/network").json();

    assertThat(json.getString("id")).isEqualTo(network.roster.id().toHex());
    assertThat(json.getString("role")).isEqualTo("member");
    assertThat(json.getLong("stored")).isPositive();
    assertThat(json.getJsonArray("nodes").getJsonObject(0).getMap())
        .containsEntry("url", "https://club.example")
        .containsEntry("peer_id", network.node.id.toString())
        .containsEntry("this", true);
    assertThat(network.admin.now().get("/network").json().getString("role")).isEqualTo("admin");
  }
}
