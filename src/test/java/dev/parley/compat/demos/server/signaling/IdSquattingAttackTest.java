package dev.parley.compat.demos.server.signaling;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody wants an id that is another's, or all ids.
class IdSquattingAttackTest {

  @TempDir private Path data;

  @Test
  void messages_that_wait_for_an_id_are_not_given_to_another_key_after_a_restart_either() {
    try (RunningSignaling server = RunningSignaling.start(data)) {
      server.connect("alice").close();
      try (TestClient bob = server.connect().deafToDepartures()) {
        await().until(() -> isAway(bob, "alice"));
        bob.register("bob");
        bob.message("alice", "for her alone");
        bob.expectQueued("alice");
      }
      server.restart();
      try (TestClient eve = server.connect()) {
        eve.send("register", TestClient.registration("alice", TestClient.keyOf("eve")));
        eve.expectError("CLIENT_ID_TAKEN", "Client ID alice is already taken");
      }
      try (TestClient alice = server.connect("alice")) {
        alice.expectWaited("bob", "for her alone");
      }
    }
  }

  @Test
  void failed_registrations_do_not_reserve_an_id() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient eve = server.connect();
        TestClient alice = server.connect()) {
      JsonObject forged = TestClient.registration("alice", TestClient.keyOf("eve"));
      forged.getJsonObject("verification").put("serializedMessage", "AAAA");
      for (int i = 0; i < 100; i++) {
        eve.send("register", forged);
      }
      alice.register("alice");
      for (int i = 0; i < 100; i++) {
        assertThat(eve.read().getString("type")).isEqualTo("error");
      }
    }
  }

  @Test
  void a_connection_can_register_only_one_id() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient eve = server.connect("eve")) {
      for (int i = 0; i < 100; i++) {
        eve.send("register", TestClient.registration("id" + i, TestClient.keyOf("eve")));
        eve.expectError("INVALID_MESSAGE", "This connection has registered already");
      }
      try (TestClient honest = server.connect("honest")) {
        assertThat(
                honest
                    .ask("{\"type\":\"discover\",\"payload\":{}}")
                    .getJsonObject("payload")
                    .getJsonArray("peers"))
            .containsExactly("eve", "honest");
      }
    }
  }

  @Test
  void an_id_that_is_a_key_belongs_to_that_key_in_every_spelling() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient eve = server.connect()) {
      String victim = "0x" + "ab".repeat(32);
      for (String id : List.of(victim, victim.toUpperCase(Locale.ROOT), "0x" + "AB".repeat(32))) {
        eve.send("register", TestClient.registration(id, TestClient.keyOf("eve")));
        eve.expectError("INVALID_PROOF", "Invalid proof");
      }
    }
  }

  private static boolean isAway(TestClient asking, String id) {
    return !asking
        .ask("{\"type\":\"discover\",\"payload\":{}}")
        .getJsonObject("payload")
        .getJsonArray("peers")
        .contains(id);
  }
}
