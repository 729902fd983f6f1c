package dev.parley.node.http.operator;

import static dev.parley.Wait.await;
import static dev.parley.node.http.FakeNetwork.equalAt;
import static dev.parley.node.http.FakeNetwork.id;
import static dev.parley.node.http.FakeNetwork.peer;
import static dev.parley.node.http.FakeNetwork.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.network.PeerCommand;
import dev.parley.node.bus.network.PeerCommand.Refused;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an operator sees and does. Every response is also checked against openapi.json.
@Tag("slow")
class AdminApiTest {

  private final SigningKey key = SigningKey.random();
  private final AtomicReference<String> level = new AtomicReference<>("info");
  @TempDir private Path directory;
  private HttpTestNode node;
  private HttpTestUser operator;

  @BeforeEach
  void start() {
    LogControl log =
        new LogControl() {
          @Override
          public String level() {
            return level.get();
          }

          @Override
          public void level(String changed) {
            level.set(changed);
          }
        };
    OperatorOptions options = new OperatorOptions(List.of(key.address()), null, null, log);
    node = HttpTestNode.withStore(directory, HttpTestNode.options(), options);
    operator = new HttpTestUser(node, key);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void shows_a_healthy_node() {
    new HttpTestUser(node).send(operator.address(), "hello");
    JsonObject seen = overview();
    assertThat(seen.getString("state")).isEqualTo("well");
    assertThat(seen.getString("summary")).startsWith("Healthy. No peer is connected. ");
    assertThat(seen.getJsonArray("problems")).isEmpty();
    assertThat(seen.getJsonObject("messages").getInteger("total")).isEqualTo(1);
    assertThat(seen.getJsonObject("commit_ms").getDouble("median")).isPositive();
    assertThat(seen.getJsonObject("disk").getLong("free")).isPositive();
    assertThat(seen.getJsonObject("disk").getLong("files_missing")).isZero();
    assertThat(seen.getJsonObject("node").getJsonObject("log").getString("level"))
        .isEqualTo("info");
  }

  @Test
  void shows_who_the_peers_are_and_what_they_hold() {
    long now = System.currentTimeMillis();
    node.network().says(state(false, peer(id(1), true, List.of(), equalAt(now - 5_000))));
    JsonObject peer = overview().getJsonArray("peers").getJsonObject(0);
    assertThat(peer.getString("peer_id")).isEqualTo(id(1));
    assertThat(peer.getString("state")).isEqualTo("same");
    assertThat(peer.getInteger("clock_ms")).isEqualTo(-40);
    assertThat(peer.getInteger("equal_ms_ago")).isBetween(5_000, 60_000);
  }

  @Test
  void does_not_say_that_there_are_no_peers_when_the_network_has_not_answered() {
    node.network().says(null);
    JsonObject seen = operator.get("/operator").json();
    assertThat(seen.getString("state")).isEqualTo("attention");
    assertThat(seen.encode()).contains("p2p_silent").doesNotContain("No peer");
  }

  @Test
  void get_node_shows_non_operators_only_the_sync_state_of_peers() {
    node.network().says(state(false, peer(id(1), true, List.of(), equalAt(1))));
    JsonObject asStranger = firstPeer(new HttpTestUser(node).get("/node"));
    assertThat(asStranger.fieldNames()).containsExactly("sync");
    assertThat(firstPeer(operator.get("/node")).getString("peer_id")).isEqualTo(id(1));
  }

  @Test
  void forwards_commands_to_the_p2p_verticle() {
    AtomicReference<PeerCommand> asked = new AtomicReference<>();
    node.peers(message -> {
      asked.set(message.body());
      message.reply(id(1));
    });
    assertThat(post("/operator/blocked", "peer_id", id(1)).json().getString("peer_id"))
        .isEqualTo(id(1));
    assertThat(asked.get()).isEqualTo(new PeerCommand.Block(id(1)));
    assertThat(delete("/operator/blocked/" + id(1)).status()).isEqualTo(200);
    assertThat(asked.get()).isEqualTo(new PeerCommand.Unblock(id(1)));
    assertThat(post("/operator/bootstrap", "address", "/ip4/1.2.3.4/tcp/1").status())
        .isEqualTo(200);
    assertThat(asked.get()).isEqualTo(new PeerCommand.AddBootstrap("/ip4/1.2.3.4/tcp/1"));
    assertThat(delete("/operator/bootstrap/" + id(1)).status()).isEqualTo(200);
    assertThat(asked.get()).isEqualTo(new PeerCommand.RemoveBootstrap(id(1)));
  }

  @Test
  void says_why_a_command_was_refused() {
    node.peers(message -> message.fail(Refused.IN_SETTINGS.ordinal(), "p2p.deny_peers names it"));
    Reply refused = delete("/operator/blocked/" + id(1));
    assertThat(refused.code()).isEqualTo("in_settings");
    assertThat(refused.json().getString("detail")).isEqualTo("p2p.deny_peers names it");
  }

  @Test
  void without_peers_says_that_the_role_is_missing() {
    Reply reply = post("/operator/blocked", "peer_id", id(1));
    assertThat(reply.code()).isEqualTo("unavailable");
    assertThat(reply.json().getString("detail")).contains("role p2p");
  }

  @Test
  void deletes_the_copies_of_purged_records() {
    assertThat(operator.signed("DELETE", "/operator/purged", null).status()).isEqualTo(200);
    await()
        .until(
            () -> overview().getJsonObject("disk").getValue("purged"), Integer.valueOf(0)::equals);
  }

  @Test
  void checks_all_tables() {
    assertThat(operator.signed("POST", "/operator/check", "{}").status()).isEqualTo(202);
    await()
        .untilAsserted(() -> {
          JsonObject check = overview().getJsonObject("check");
          assertThat(check.getBoolean("running")).isFalse();
          assertThat(check.getInteger("read")).isEqualTo(check.getInteger("tables"));
          assertThat(check.getJsonArray("damaged")).isEmpty();
        });
  }

  @Test
  void changes_the_log_level_for_a_time() {
    String body = new JsonObject().put("level", "debug").put("minutes", 5).encode();
    JsonObject changed = operator.signed("POST", "/operator/log", body).json();
    assertThat(changed.getLong("until")).isGreaterThan(System.currentTimeMillis() + 200_000);
    assertThat(level).hasValue("debug");
    node.close();
    assertThat(level).hasValue("info");
    start();
  }

  @Test
  void writes_an_anonymous_report() {
    HttpTestUser bob = new HttpTestUser(node);
    bob.send(operator.address(), "a secret text");
    node.network().says(state(false, peer(id(1), true, List.of(), equalAt(1))));
    Reply report = operator.get("/operator/report");
    assertThat(report.header("content-type")).startsWith("text/plain");
    assertThat(report.body())
        .contains("Parley test", "message records: 1", "peer-1: same, outbound", "parley_store_")
        .doesNotContain("secret", id(1), "192.0.2.2", directory.toString())
        .doesNotContain(bob.address().toString(), operator.address().toString());
  }

  private JsonObject overview() {
    Reply reply = operator.get("/operator");
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return reply.json();
  }

  private Reply post(String path, String field, String value) {
    return operator.signed("POST", path, new JsonObject().put(field, value).encode());
  }

  private Reply delete(String path) {
    return operator.signed("DELETE", path, null);
  }

  private static JsonObject firstPeer(Reply node) {
    return node.json().getJsonObject("network").getJsonArray("peers").getJsonObject(0);
  }
}
