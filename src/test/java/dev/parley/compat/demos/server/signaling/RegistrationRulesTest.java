package dev.parley.compat.demos.server.signaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.proof.ProofKey;
import dev.parley.compat.demos.proof.ProofKeys;
import dev.parley.compat.demos.server.signaling.SignalingServerOptions.RegisterMode;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a registration must prove, in both modes.
@Tag("slow")
class RegistrationRulesTest {

  private static final SignalingServerOptions STRICT =
      OptionsEditor.with(RunningSignaling.OPTIONS, "registerMode", RegisterMode.STRICT);

  private static final ProofKey KEY = TestClient.keyOf("alice");
  private static final ProofKeys KEYS = ProofKeys.fromMaster(new byte[128]);

  @TempDir private Path data;

  private static void registers(TestClient client, JsonObject registration) {
    assertThat(client.ask("register", registration))
        .isEqualTo(
            TestClient.frame(
                "register",
                new JsonObject()
                    .put("success", true)
                    .put("clientId", registration.getString("clientId"))));
  }

  private static void refused(
      RunningSignaling server, JsonObject registration, String type, String details) {
    try (TestClient client = server.connect()) {
      client.send("register", registration);
      client.expectError(type, details);
    }
  }

  @Test
  void a_standard_ed25519_signature_registers_exactly_the_bytes_that_it_covers() {
    byte[] secret = new byte[Ed25519.SECRET_KEY_SIZE];
    byte[] notUtf8 = {1, (byte) 0xff};
    byte[] sameAsText = {1, (byte) 0xfe};
    byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
    Ed25519.sign(secret, 0, notUtf8, 0, notUtf8.length, signature, 0);
    ProofKey key = ProofKey.ed25519(secret);

    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient client = server.connect()) {
      refused(server, withSignature(key, sameAsText, signature), "INVALID_PROOF", "Invalid proof");
      registers(client, withSignature(key, notUtf8, signature));
    }
  }

  private static JsonObject withSignature(ProofKey key, byte[] publicKey, byte[] signature) {
    JsonObject proof =
        TestClient.proof(key, publicKey).put("serializedSignedData", TestClient.base64(signature));
    return JsonObject.of(
        "clientId", "alice", "publicKey", TestClient.array(publicKey), "verification", proof);
  }

  @Test
  void a_challenge_is_given_on_request_and_replaced_by_the_next_one() {
    try (RunningSignaling server = RunningSignaling.start(data, STRICT);
        TestClient alice = server.connect()) {
      JsonObject first = alice.challenged(KEY);
      JsonObject second = alice.challenged(KEY);

      alice.send("register", first);
      alice.expectError("INVALID_PROOF", "Invalid proof");
      registers(alice, second);
    }
  }

  @Test
  void a_strict_server_accepts_ed25519_keys_only_with_a_challenge() {
    try (RunningSignaling server = RunningSignaling.start(data, STRICT)) {
      JsonObject chosen = TestClient.registration("alice", KEY);
      refused(server, chosen, "INVALID_PROOF", "Registration challenge required");
      try (TestClient alice = server.connect()) {
        alice.challenged(KEY);
        alice.send("register", chosen);
        alice.expectError("INVALID_PROOF", "Invalid proof");
        alice.send("register", alice.challenged(KEYS.signing(ProofAlgorithm.ML_DSA)));
        alice.expectError("INVALID_PROOF", "Invalid proof");
        alice.send("register", alice.challenged(KEY).put("clientId", "alice"));
        alice.expectError("INVALID_PROOF", "Invalid proof");
        registers(alice, alice.challenged(KEY));
      }
    }
  }

  @Test
  void by_default_both_old_and_new_clients_can_register() {
    try (RunningSignaling server = RunningSignaling.start(data)) {
      for (ProofAlgorithm algorithm : ProofAlgorithm.values()) {
        ProofKey key = KEYS.signing(algorithm);
        try (TestClient older = server.connect();
            TestClient newer = server.connect()) {
          registers(older, TestClient.registration("alice", key));
          registers(newer, newer.challenged(key));
        }
      }
    }
  }

  @Test
  void without_a_challenge_the_proof_must_sign_exactly_the_registered_key() {
    try (RunningSignaling server = RunningSignaling.start(data)) {
      byte[] anything = "im_perf_register:1".getBytes(StandardCharsets.UTF_8);
      refused(
          server,
          TestClient.registration("alice", KEY, anything),
          "INVALID_PROOF",
          "Invalid proof");
      refused(
          server,
          TestClient.registration("alice", KEY).put("publicKey", TestClient.array(anything)),
          "INVALID_PROOF",
          "Invalid proof");
    }
  }

  @Test
  void an_id_that_names_a_key_keeps_its_spelling() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient alice = server.connect()) {
      JsonObject registration = alice.challenged(KEY);
      String id = registration.getString("clientId");
      String spelled = "0x" + id.substring(2).toUpperCase(Locale.ROOT);

      registers(alice, TestClient.registration(spelled, KEY));
    }
  }

  @Test
  void a_long_id_must_be_the_key() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient alice = server.connect()) {
      refused(
          server,
          TestClient.registration("x".repeat(257), KEY),
          "INVALID_MESSAGE",
          "Client ID must be at most 256 characters, or the signing key");
      registers(alice, TestClient.registration("x".repeat(256), KEY));
    }
  }

  @Test
  void a_strict_server_queues_only_for_ids_that_are_keys() {
    try (RunningSignaling server = RunningSignaling.start(data, STRICT);
        TestClient alice = server.connect()) {
      String from = alice.register(KEY);
      ProofKey bob = TestClient.keyOf("bob");
      for (String away : new String[] {"bob", "0x" + "AB".repeat(32), "0x" + "ab".repeat(31)}) {
        alice.message(away, "m");
        alice.expectError(
            "PEER_NOT_FOUND", "Recipient is offline and cannot receive queued messages");
      }
      String target = TestClient.challenged(bob, "").getString("clientId");
      alice.message(target, "m");
      alice.expectQueued(target);

      try (TestClient later = server.connect()) {
        later.register(bob);
        later.expectWaited(from, "m");
      }
    }
  }

  @Test
  void another_key_can_take_a_name_only_when_its_queue_is_empty() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient bob = server.connect("bob")) {
      JsonObject taking = TestClient.registration("alice", TestClient.keyOf("eve"));
      server.connect("alice").close();
      assertThat(bob.read().getString("type")).isEqualTo("peer_disconnected");
      bob.message("alice", "secret");
      bob.expectQueued("alice");
      refused(server, taking, "CLIENT_ID_TAKEN", "Client ID alice is already taken");

      try (TestClient alice = server.connect("alice")) {
        alice.expectWaited("bob", "secret");
        alice.expectProgress();
      }
      assertThat(bob.read().getString("type")).isEqualTo("peer_disconnected");

      try (TestClient eve = server.connect()) {
        registers(eve, taking);
      }
    }
  }

  @Test
  void the_queue_of_a_client_that_answered_a_challenge_needs_a_challenge_again() {
    try (RunningSignaling server = RunningSignaling.start(data);
        TestClient bob = server.connect("bob")) {
      String id;
      try (TestClient alice = server.connect()) {
        id = alice.register(KEY);
      }
      assertThat(bob.read().getString("type")).isEqualTo("peer_disconnected");
      bob.message(id, "secret");
      bob.expectQueued(id);
      refused(
          server,
          TestClient.registration(id, KEY),
          "CLIENT_ID_TAKEN",
          "Client ID " + id + " is already taken");
      try (TestClient alice = server.connect()) {
        alice.register(KEY);
        alice.expectWaited("bob", "secret");
      }
    }
  }
}
