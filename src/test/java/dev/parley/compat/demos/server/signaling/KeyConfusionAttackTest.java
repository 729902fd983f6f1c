package dev.parley.compat.demos.server.signaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.proof.ProofKey;
import dev.parley.compat.demos.proof.ProofKeys;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A key or a signature of one algorithm, presented as one of another.
class KeyConfusionAttackTest {

  private static final ProofKeys KEYS = ProofKeys.fromMaster(new byte[128]);

  @TempDir private Path data;

  @Test
  void no_algorithm_accepts_keys_or_signatures_of_another() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient eve = server.connect()) {
      for (ProofAlgorithm signed : ProofAlgorithm.values()) {
        ProofKey key = KEYS.signing(signed);
        for (ProofAlgorithm claimed : ProofAlgorithm.values()) {
          if (claimed == signed) {
            continue;
          }
          JsonObject registration = TestClient.registration("alice", key);
          registration.getJsonObject("verification").put("algorithm", claimed.wireName());

          JsonObject answer = eve.ask("register", registration);

          assertThat(answer.getString("type")).as(signed + " as " + claimed).isEqualTo("error");
        }
      }
      assertThat(
              eve.ask(
                      "register",
                      TestClient.registration("alice", KEYS.signing(ProofAlgorithm.FALCON)))
                  .getString("type"))
          .isEqualTo("register");
    }
  }

  @Test
  void one_seed_gives_a_different_key_for_each_algorithm() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient bob = server.connect("bob")) {
      try (TestClient alice = server.connect()) {
        alice.ask(
            "register", TestClient.registration("alice", KEYS.signing(ProofAlgorithm.ML_DSA)));
      }
      assertThat(bob.read().getString("type")).isEqualTo("peer_disconnected");
      bob.message("alice", "secret");
      bob.expectQueued("alice");
      try (TestClient other = server.connect()) {
        other.send(
            "register", TestClient.registration("alice", KEYS.signing(ProofAlgorithm.ED25519)));
        other.expectError("CLIENT_ID_TAKEN", "Client ID alice is already taken");
      }
    }
  }
}
