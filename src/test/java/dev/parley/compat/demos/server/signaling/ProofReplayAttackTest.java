package dev.parley.compat.demos.server.signaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.compat.demos.proof.ProofKey;
import dev.parley.compat.demos.server.signaling.SignalingServerOptions.RegisterMode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody has seen a registration, and sends it or parts of it again.
class ProofReplayAttackTest {

  private static final ProofKey KEY = TestClient.keyOf("alice");

  @TempDir private Path data;

  private static String answerType(JsonObject answer) {
    JsonObject payload = answer.getJsonObject("payload");
    return payload.getString("errorType", answer.getString("type"));
  }

  @Test
  void an_answer_to_a_challenge_is_valid_only_on_its_connection() {
    SignalingServerOptions options =
        OptionsEditor.with(RunningSignaling.OPTIONS, "registerMode", RegisterMode.STRICT);
    try (RunningSignaling server = RunningSignaling.start(data, options);
        TestClient eve = server.connect()) {
      JsonObject seen;
      try (TestClient alice = server.connect()) {
        seen = alice.challenged(KEY);
      }
      assertThat(answerType(eve.ask("register", seen))).isEqualTo("INVALID_PROOF");
      eve.ask("{\"type\":\"register_challenge\",\"payload\":{}}");
      assertThat(answerType(eve.ask("register", seen))).isEqualTo("INVALID_PROOF");
    }
  }

  @Test
  void an_answered_challenge_is_not_valid_for_another_id_or_key() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient eve = server.connect()) {
      JsonObject seen = eve.challenged(KEY);
      assertThat(answerType(eve.ask("register", seen.copy().put("clientId", "bob"))))
          .isEqualTo("INVALID_PROOF");
      assertThat(
              answerType(
                  eve.ask(
                      "register", seen.copy().put("publicKey", TestClient.array(new byte[] {1})))))
          .isEqualTo("INVALID_PROOF");
    }
  }

  @Test
  void a_legacy_proof_is_not_valid_for_another_key() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient eve = server.connect()) {
      JsonObject seen = TestClient.registration("alice", KEY);
      JsonObject turned = seen.copy().put("publicKey", TestClient.array(new byte[] {6, 6, 6}));

      assertThat(answerType(eve.ask("register", turned))).isEqualTo("INVALID_PROOF");
    }
  }

  @Test
  void a_legacy_proof_registers_other_free_ids_as_on_the_original_server() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient anybody = server.connect()) {
      JsonObject seen = TestClient.registration("alice", KEY);

      assertThat(answerType(anybody.ask("register", seen.copy().put("clientId", "bob"))))
          .isEqualTo("register");
    }
  }
}
