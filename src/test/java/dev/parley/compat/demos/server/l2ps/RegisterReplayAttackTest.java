package dev.parley.compat.demos.server.l2ps;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody who has seen a registration on the wire sends it again, to get what is not his.
class RegisterReplayAttackTest {

  @TempDir private Path data;

  private RunningServer server;
  private JsonObject seen;

  @BeforeEach
  void see() {
    server = RunningServer.start(data);
    try (Peer bob = Peer.connect(server, 2)) {
      seen = bob.registration(RunningServer.NETWORK);
      assertThat(bob.ask(seen).getString("type")).isEqualTo("registered");
    }
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void a_registration_can_be_used_only_once() {
    assertThat(reasonFor(seen)).isEqualTo("Proof verification error: this proof was already used");
  }

  @Test
  void a_replayed_proof_in_another_spelling_is_refused() {
    JsonObject payload = seen.getJsonObject("payload");
    payload.put("proof", payload.getString("proof").toUpperCase(java.util.Locale.ROOT) + "0");
    assertThat(reasonFor(seen)).isEqualTo("Proof verification error: this proof was already used");
  }

  @Test
  void a_replay_is_refused_after_a_restart() {
    server.restart();
    assertThat(reasonFor(seen)).isEqualTo("Proof verification error: this proof was already used");
  }

  @Test
  void an_expired_registration_is_refused() {
    server.now.addAndGet(Duration.ofMinutes(5).toMillis() + 1);
    assertThat(reasonFor(seen)).contains("too far from the server's time");
  }

  @Test
  void a_future_dated_registration_cannot_be_replayed_later() {
    try (Peer bob = Peer.connect(server, 2)) {
      long ahead = server.now.get() + Duration.ofMinutes(5).toMillis() + 1;
      assertThat(reasonFor(bob.registration(RunningServer.NETWORK, bob.address, ahead)))
          .contains("too far from the server's time");
    }
  }

  @Test
  void of_two_simultaneous_copies_only_one_is_accepted() {
    try (Peer bob = Peer.connect(server, 2);
        Peer eve = Peer.stranger(server)) {
      JsonObject frame = bob.registration(RunningServer.NETWORK);
      bob.say(frame);
      eve.say(frame);
      assertThat(bob.read().getString("type") + eve.read().getString("type"))
          .contains("registered")
          .contains("error");
    }
  }

  @Test
  void a_flood_of_registrations_does_not_evict_the_replay_record() {
    for (int i = 0; i < 20; i++) {
      try (Peer bob = Peer.registered(server, 2)) {
        assertThat(bob.address).isNotEmpty();
      }
    }
    assertThat(reasonFor(seen)).isEqualTo("Proof verification error: this proof was already used");
  }

  @Test
  void a_proof_that_names_a_network_is_valid_only_there() {
    try (Peer bob = Peer.connect(server, 2)) {
      long now = server.now.incrementAndGet();
      String proof = bob.sign("register:other:" + bob.address + ":" + now);
      JsonObject frame = bob.registration(RunningServer.NETWORK, bob.address, now);
      frame.getJsonObject("payload").put("proof", proof);
      assertThat(reasonFor(frame)).isEqualTo("Signature verification failed");
    }
  }

  private String reasonFor(JsonObject frame) {
    try (Peer eve = Peer.stranger(server)) {
      JsonObject answer = eve.ask(frame).getJsonObject("payload");
      assertThat(answer.getString("code")).isEqualTo("INVALID_PROOF");
      return answer.getString("message");
    }
  }
}
