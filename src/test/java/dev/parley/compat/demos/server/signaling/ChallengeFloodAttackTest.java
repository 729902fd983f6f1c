package dev.parley.compat.demos.server.signaling;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody asks for challenges without end, and answers none.
class ChallengeFloodAttackTest {

  private static final String REQUEST = "{\"type\":\"register_challenge\",\"payload\":{}}";

  @TempDir private Path data;

  @Test
  void only_the_last_challenge_is_kept_and_others_cannot_use_it() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient eve = server.connect();
        TestClient alice = server.connect()) {
      String first = eve.ask(REQUEST).getJsonObject("payload").getString("challenge");
      String last = first;
      for (int i = 0; i < 1_000; i++) {
        last = eve.ask(REQUEST).getJsonObject("payload").getString("challenge");
      }
      assertThat(last).matches("[0-9a-f]{64}").isNotEqualTo(first);

      alice.ask(REQUEST);
      for (String taken : new String[] {first, last}) {
        alice.send("register", TestClient.challenged(TestClient.keyOf("eve"), taken));
        alice.expectError("INVALID_PROOF", "Invalid proof");
      }
      eve.send("register", TestClient.challenged(TestClient.keyOf("eve"), first));
      eve.expectError("INVALID_PROOF", "Invalid proof");
      eve.send("register", TestClient.challenged(TestClient.keyOf("eve"), last));
      assertThat(eve.read().getString("type")).isEqualTo("register");
    }
  }
}
