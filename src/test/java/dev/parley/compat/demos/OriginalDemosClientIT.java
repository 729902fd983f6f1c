package dev.parley.compat.demos;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.compat.demos.client.DemosOptions;
import dev.parley.compat.demos.client.KnownKeys;
import dev.parley.compat.demos.client.SendResult;
import dev.parley.compat.demos.client.SignalingClient;
import dev.parley.compat.demos.client.SignalingListener;
import dev.parley.compat.demos.client.SignalingOptions;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.proof.ProofKeys;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// One session of the original signaling client with this server and this client, in order.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class OriginalDemosClientIT {

  private static final BlockingQueue<String> ARRIVED = new LinkedBlockingQueue<>();

  @TempDir static Path data;

  private static JarNode node;
  private static String url;
  private static OriginalDemosClient alice;
  private static Vertx vertx;
  private static SignalingClient bob;

  @BeforeAll
  static void meet() throws Exception {
    node =
        JarNode.in(
            data,
            Map.of("PARLEY_DEMOS_SIGNALING_PORT", "0"),
            "--data",
            data.resolve("node").toString(),
            "--roles",
            "demos-signaling");
    url = node.output().replaceAll("(?s).*demos-signaling=(ws://[^ ]+).*", "$1");
    alice = OriginalDemosClient.start();
    alice.does("connect", order("url", url).put("id", "alice").put("seed", "a1".repeat(64)));
    vertx = Vertx.vertx();
    bob = connect("bob");
  }

  @AfterAll
  static void part() throws Exception {
    await(bob.close().eventually(vertx::close));
    alice.close();
    node.close();
  }

  private static SignalingClient connect(String id) {
    ProofKeys keys =
        ProofKeys.fromMaster(id.repeat(40).substring(0, 64).getBytes(StandardCharsets.UTF_8));
    SignalingOptions options =
        new SignalingOptions(
            DemosOptions.of(URI.create(url)),
            id,
            keys.signing(ProofAlgorithm.ML_DSA),
            keys.kem(),
            KnownKeys.inMemory());
    SignalingListener listener =
        message -> {
          ARRIVED.add(message.from() + ": " + message.text());
          return Future.succeededFuture();
        };
    SignalingClient client = SignalingClient.create(vertx, options, listener);
    await(client.connect());
    return client;
  }

  private static JsonObject order(String name, String value) {
    return new JsonObject().put(name, value);
  }

  private static JsonObject nothing() {
    return new JsonObject();
  }

  @Test
  @Order(1)
  void both_clients_see_the_online_peers() {
    JsonArray peers = alice.does("discover", nothing()).getJsonArray("result");
    assertThat(peers).containsExactly("alice", "bob");
    assertThat(await(bob.discover())).containsExactly("alice", "bob");
  }

  @Test
  @Order(2)
  void each_reads_what_the_other_encrypts() throws Exception {
    alice.does("send", order("to", "bob").put("text", "grüße ✓"));
    assertThat(Wait.next(ARRIVED)).isEqualTo("alice: grüße ✓");

    assertThat(await(bob.send("alice", "danke ✓"))).isEqualTo(SendResult.FORWARDED);
    assertThat(alice.event("message")).isEqualTo(event("message", "from", "bob", "danke ✓"));
  }

  private static JsonObject event(String name, String member, String peer, String text) {
    return new JsonObject().put("event", name).put(member, peer).put("text", text);
  }

  @Test
  @Order(3)
  void sending_to_an_unknown_peer_fails() {
    JsonObject failed = alice.attempts("send", order("to", "carol").put("text", "?"));
    assertThat(failed.getString("reason")).isEqualTo("Target peer carol not found");
  }

  @Test
  @Order(4)
  void an_id_that_is_taken_is_refused() throws Exception {
    try (OriginalDemosClient other = OriginalDemosClient.start()) {
      JsonObject failed =
          other.attempts(
              "connect", order("url", url).put("id", "alice").put("seed", "b2".repeat(64)));
      assertThat(failed.getString("reason")).isEqualTo("Client ID alice is already taken");
    }
  }

  @Test
  @Order(5)
  void the_server_sends_its_debug_question() {
    alice.does("ask", nothing());
    assertThat(alice.event("question").getString("text")).contains("favorite programming language");
  }

  @Test
  @Order(6)
  void a_peer_that_leaves_is_reported_and_can_still_be_written_to() throws Exception {
    await(bob.close());
    assertThat(alice.event("left").getString("peer")).isEqualTo("bob");

    alice.does("send", order("to", "bob").put("text", "for later"));
    assertThat(alice.event("queued").getString("peer")).isEqualTo("bob");
    bob = connect("bob");
    assertThat(Wait.next(ARRIVED)).isEqualTo("alice: for later");
  }

  @Test
  @Order(7)
  void a_peer_that_was_offline_gets_its_queued_messages() throws Exception {
    alice.does("disconnect", nothing());
    // Its leaving and this sending race; kept or passed on, it is not lost.
    await(bob.send("alice", "while you were away"));
    alice.does("connect", order("url", url).put("id", "alice").put("seed", "a1".repeat(64)));
    assertThat(alice.event("message").getString("text")).isEqualTo("while you were away");
  }
}
