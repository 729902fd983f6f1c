package dev.parley.compat.demos.server.signaling;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.compat.demos.server.SocketLimits;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody lets messages be delivered and never proves to have them.
@Tag("slow")
class UnprovenDeliveryAttackTest {

  private static final String MUCH = "x".repeat(50_000);

  @TempDir private Path data;

  private static void fill(TestClient alice, String to, int messages) {
    for (int i = 0; i < messages; i++) {
      alice.message(to, i + MUCH);
    }
    for (int i = 0; i < messages; i++) {
      alice.expectQueued(to);
    }
  }

  @Test
  void a_client_that_answers_no_ping_gets_a_few_messages_and_is_disconnected() {
    SocketLimits limits =
        OptionsEditor.with(
            SocketLimits.DEFAULT,
            "silence",
            Duration.ofSeconds(6),
            "pongTimeout",
            Duration.ofSeconds(2),
            "arrival",
            Duration.ofSeconds(60));
    try (RunningSignaling server = RunningSignaling.start(data, RunningSignaling.limited(limits));
        TestClient alice = server.connect("alice")) {
      fill(alice, "eve", 50);
      int delivered = 0;
      try (TestClient eve = server.connect()) {
        eve.send("register", TestClient.registration("eve", TestClient.keyOf("eve")));
        for (var frame = eve.socket.readFrame();
            frame != null && frame.opcode() != 8;
            frame = eve.socket.readFrame()) {
          delivered += frame.text().contains("fromId") ? 1 : 0;
        }
      }
      assertThat(delivered).isBetween(1, 5);
      // Alice has read nothing meanwhile, no pings either.
      try (TestClient eve = server.connect("eve").deafToDepartures()) {
        for (int i = 0; i < 50; i++) {
          eve.expectWaited("alice", i + MUCH);
        }
      }
    }
  }

  @Test
  void a_client_that_never_acknowledges_gets_at_most_100_messages() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient alice = server.connect("alice");
        TestClient eve = server.connect()) {
      JsonObject registration = TestClient.registration("eve", TestClient.keyOf("eve"));
      eve.ask("register", registration.put("acks", true));
      for (int i = 0; i < 200; i++) {
        alice.message("eve", "m" + i);
      }
      String first = null;
      for (int i = 0; i < 100; i++) {
        JsonObject payload = eve.read().getJsonObject("payload");
        assertThat(payload.getString("message")).isEqualTo("m" + i);
        first = first == null ? payload.getString("ackId") : first;
      }
      eve.expectNothing();
      eve.send("ack", new JsonObject().put("ackId", first));
      assertThat(eve.read().getJsonObject("payload").getString("message")).isEqualTo("m100");
      eve.expectNothing();
    }
  }

  @Test
  void messages_held_back_for_a_client_count_towards_its_unread_limit() {
    SocketLimits limits =
        OptionsEditor.with(
            SocketLimits.DEFAULT,
            "arrivingBytes",
            4 << 20,
            "unsentBytes",
            1 << 20,
            "unsentPerSocket",
            200_000);
    try (RunningSignaling server = RunningSignaling.start(data, RunningSignaling.limited(limits));
        TestClient alice = server.connect("alice");
        TestClient eve = server.connect("eve")) {
      // From here on she answers no ping, so nothing is pushed for a while.
      eve.send("discover", new JsonObject().put("x", 1));
      int sent = 0;
      while (server.clients() == 2 && sent < 1_000) {
        alice.message("eve", sent++ + MUCH);
        alice.expectProgress();
      }
      await().until(() -> server.clients() == 1);
      assertThat(sent).isLessThan(100);
    }
  }
}
