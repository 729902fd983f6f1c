package dev.parley.compat.demos.server.signaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.compat.demos.proof.ProofKey;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Messages to who is away.
@Tag("slow")
class OfflineLettersTest {

  private static final String LIMIT =
      "Offline message limit reached (100 messages). Please wait for recipient to come online.";

  @TempDir private Path data;

  @Test
  void queued_messages_are_delivered_in_order_when_the_recipient_connects() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient alice = server.connect("alice");
        TestClient dave = server.connect("dave")) {
      for (int i = 0; i < 50; i++) {
        TestClient sender = i % 2 == 0 ? alice : dave;
        sender.message("carol", "m" + i);
        sender.expectQueued("carol");
      }
      try (TestClient carol = server.connect("carol")) {
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
          times.add(carol.expectWaited(i % 2 == 0 ? "alice" : "dave", "m" + i));
        }
        assertThat(times).isSorted();
        carol.expectNothing();
      }
    }
  }

  @Test
  void queued_messages_survive_a_restart_and_are_delivered_once() {
    try (RunningSignaling server = RunningSignaling.start(data)) {
      try (TestClient alice = server.connect("alice")) {
        alice.message("carol", new JsonObject().put("sealed", "x"));
        alice.expectQueued("carol");
      }
      server.restart();
      try (TestClient carol = server.connect("carol")) {
        carol.expectWaited("alice", new JsonObject().put("sealed", "x"));
        carol.expectNothing();
      }
      server.restart();
      try (TestClient carol = server.connect("carol")) {
        carol.expectNothing();
      }
    }
  }

  @Test
  void a_sender_may_queue_100_messages_and_delivery_frees_the_quota_even_after_a_restart() {
    try (RunningSignaling server = RunningSignaling.start(data)) {
      try (TestClient alice = server.connect("alice")) {
        for (int i = 0; i < 101; i++) {
          alice.message(i % 2 == 0 ? "carol" : "dan", "m" + i);
        }
        for (int i = 0; i < 100; i++) {
          alice.expectQueued(i % 2 == 0 ? "carol" : "dan");
        }
        alice.expectError("INTERNAL_ERROR", LIMIT);
      }
      server.restart();
      try (TestClient alice = server.connect("alice")) {
        alice.message("carol", "refused");
        alice.expectError("INTERNAL_ERROR", LIMIT);
        try (TestClient carol = server.connect("carol")) {
          for (int i = 0; i < 100; i += 2) {
            carol.expectWaited("alice", "m" + i);
          }
          // Her next registration finds nothing: they are removed.
          carol.expectNothing();
        }
        assertThat(alice.read().getString("type")).isEqualTo("peer_disconnected");
        alice.message("dan", "again");
        alice.expectQueued("dan");
      }
    }
  }

  @Test
  void new_messages_are_delivered_after_the_queued_ones() {
    String much = "x".repeat(20_000);
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient alice = server.connect("alice")) {
      for (int i = 0; i < 100; i++) {
        alice.message("carol", i + much);
      }
      for (int i = 0; i < 100; i++) {
        alice.expectQueued("carol");
      }
      try (TestClient carol = server.connect()) {
        carol.send("register", TestClient.registration("carol", TestClient.keyOf("carol")));
        assertThat(carol.read().getString("type")).isEqualTo("register");
        for (int i = 100; i < 300; i++) {
          alice.message("carol", i + much);
        }
        for (int i = 0; i < 300; i++) {
          assertThat(carol.read().getJsonObject("payload").getString("message"))
              .isEqualTo(i + much);
        }
        alice.expectNothing();
      }
    }
  }

  @Test
  void the_last_key_of_an_offline_client_is_returned_even_after_a_restart() {
    try (RunningSignaling server = RunningSignaling.start(data)) {
      ProofKey key = TestClient.keyOf("bob");
      server.connect("bob").close();
      server.restart();
      try (TestClient alice = server.connect("alice")) {
        JsonObject answer =
            alice.ask("request_public_key", new JsonObject().put("targetId", "bob"));

        assertThat(answer)
            .isEqualTo(
                TestClient.frame(
                    "public_key_response",
                    new JsonObject()
                        .put("peerId", "bob")
                        .put("publicKey", TestClient.array(key.publicKey()))
                        .put("online", false)));
      }
    }
  }

  @Test
  void keys_of_offline_clients_are_hidden_if_so_configured() {
    SignalingServerOptions options =
        OptionsEditor.with(RunningSignaling.OPTIONS, "offlineKeys", false);
    try (RunningSignaling server = RunningSignaling.start(data, options);
        TestClient alice = server.connect("alice")) {
      server.connect("bob").close();
      assertThat(alice.read().getString("type")).isEqualTo("peer_disconnected");

      alice.send("request_public_key", new JsonObject().put("targetId", "bob"));

      alice.expectError("PEER_NOT_FOUND", "Target peer bob not found");
    }
  }

  @Test
  void an_unconfirmed_message_is_delivered_again() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient alice = server.connect("alice")) {
      alice.message("carol", "one");
      alice.expectQueued("carol");
      alice.message("carol", "two");
      alice.expectQueued("carol");
      for (int i = 0; i < 2; i++) {
        try (TestClient carol = server.connect("carol")) {
          assertThat(carol.socket.readWithoutPongs()).contains("one");
        }
        assertThat(alice.read().getString("type")).isEqualTo("peer_disconnected");
      }
      try (TestClient carol = server.connect("carol")) {
        carol.expectWaited("alice", "one");
        carol.expectWaited("alice", "two");
        carol.expectProgress();
      }
      assertThat(alice.read().getString("type")).isEqualTo("peer_disconnected");
      try (TestClient carol = server.connect("carol")) {
        carol.expectNothing();
      }
    }
  }

  @Test
  void an_unconfirmed_live_message_is_queued() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient alice = server.connect("alice")) {
      try (TestClient carol = server.connect("carol")) {
        alice.message("carol", "live");
        assertThat(carol.socket.readWithoutPongs()).contains("live");
      }
      assertThat(alice.read().getString("type")).isEqualTo("peer_disconnected");
      try (TestClient carol = server.connect("carol")) {
        carol.expectWaited("alice", "live");
      }
    }
  }

  @Test
  void with_acks_unacknowledged_messages_stay_on_the_server() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient alice = server.connect("alice")) {
      for (int i = 0; i < 5; i++) {
        alice.message("carol", "m" + i);
        alice.expectQueued("carol");
      }
      try (TestClient carol = acknowledging(server)) {
        for (int i = 0; i < 2; i++) {
          carol.send("ack", new JsonObject().put("ackId", ackId(carol, "m" + i)));
        }
        ackId(carol, "m2");
        carol.expectProgress();
      }
      assertThat(alice.read().getString("type")).isEqualTo("peer_disconnected");
      try (TestClient carol = acknowledging(server)) {
        for (int i = 2; i < 5; i++) {
          carol.send("ack", new JsonObject().put("ackId", ackId(carol, "m" + i)));
        }
        alice.message("carol", "live");
        ackId(carol, "live");
        carol.expectProgress();
      }
      assertThat(alice.read().getString("type")).isEqualTo("peer_disconnected");
      try (TestClient carol = server.connect("carol")) {
        carol.expectWaited("alice", "live");
        assertThat(carol.ask("ack", new JsonObject().put("x", 1)).encode())
            .contains("Unknown message type: ack");
      }
    }
  }

  private static TestClient acknowledging(RunningSignaling server) {
    TestClient client = server.connect();
    JsonObject registration = TestClient.registration("carol", TestClient.keyOf("carol"));
    assertThat(client.ask("register", registration.put("acks", true)).getString("type"))
        .isEqualTo("register");
    return client;
  }

  private static String ackId(TestClient client, String message) {
    JsonObject payload = client.read().getJsonObject("payload");
    assertThat(payload.getString("message")).isEqualTo(message);
    return payload.getString("ackId");
  }
}
