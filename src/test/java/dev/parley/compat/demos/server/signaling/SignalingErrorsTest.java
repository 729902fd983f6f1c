package dev.parley.compat.demos.server.signaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.proof.ProofKey;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each row of the tables of errors; one error a frame, never more.
class SignalingErrorsTest {

  private static final ProofKey KEY = TestClient.keyOf("alice");

  @TempDir private static Path data;
  private static RunningSignaling server;
  private TestClient client;

  @BeforeAll
  static void start() {
    server = RunningSignaling.start(data.resolve("shared"));
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void connect() {
    client = server.connect().deafToDepartures();
  }

  @AfterEach
  void disconnect() {
    client.close();
  }

  private void refused(String frame, String type, String details) {
    TestClient.requireError(client.ask(frame), type, details);
    client.expectNothing();
  }

  private void refused(JsonObject registration, String type, String details) {
    refused(TestClient.frame("register", registration).encode(), type, details);
  }

  private static JsonObject registration() {
    return TestClient.registration("alice", KEY);
  }

  private static JsonObject verifying(String member, Object value) {
    JsonObject registration = registration();
    registration.getJsonObject("verification").put(member, value);
    return registration;
  }

  @ParameterizedTest
  @ValueSource(strings = {"not json", "", "{\"type\":\"discover\",\"payload\":{}} x", "[1,]"})
  void invalid_json_is_refused(String frame) {
    JsonObject answer = client.ask(frame);

    assertThat(answer.getJsonObject("payload").getString("errorType")).isEqualTo("INTERNAL_ERROR");
    assertThat(answer.getJsonObject("payload").getString("details"))
        .startsWith("JSON Parse error: ");
    client.expectNothing();
  }

  @Test
  void a_bare_null_is_refused() {
    refused("null", "INTERNAL_ERROR", "null is not an object (evaluating 'data.type')");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "5",
        "[]",
        "\"text\"",
        "{}",
        "{\"type\":\"discover\"}",
        "{\"payload\":{}}",
        "{\"type\":\"\",\"payload\":{}}",
        "{\"type\":0,\"payload\":{}}",
        "{\"type\":\"discover\",\"payload\":null}",
        "{\"type\":\"discover\",\"payload\":false}",
        "{\"type\":\"discover\",\"payload\":0}",
        "{\"type\":\"discover\",\"payload\":\"\"}"
      })
  void a_message_without_an_envelope_is_refused(String frame) {
    refused(frame, "INVALID_MESSAGE", "Invalid message format");
  }

  @ParameterizedTest
  @CsvSource({"\"peer_response\",peer_response", "5,5", "\"x\",x", "true,true"})
  void unknown_types_are_refused(String type, String shown) {
    refused(
        "{\"type\":" + type + ",\"payload\":{}}",
        "INVALID_MESSAGE",
        "Unknown message type: " + shown);
  }

  @ParameterizedTest
  @ValueSource(strings = {"clientId", "publicKey", "verification"})
  void a_registration_with_a_missing_field_is_refused(String member) {
    JsonObject without = registration();
    without.remove(member);
    refused(without, "INVALID_MESSAGE", "Invalid message schema");
    refused(registration().put(member, ""), "INVALID_MESSAGE", "Invalid message schema");
    refused(registration().put(member, 0), "INVALID_MESSAGE", "Invalid message schema");
  }

  @Test
  void invalid_names_are_refused() {
    for (Object name : new Object[] {5, new JsonArray(), "x".repeat(Letter.MAX_NAME_BYTES + 1)}) {
      refused(registration().put("clientId", name), "INVALID_MESSAGE", "Invalid message schema");
    }
    String half = TestClient.frame("register", registration()).encode();
    refused(half.replace("\"alice\"", "\"\\ud800\""), "INVALID_MESSAGE", "Invalid message schema");
  }

  @Test
  void a_name_that_is_taken_is_refused() {
    try (TestClient carol = server.connect("carol")) {
      JsonObject again = registration().put("clientId", "carol");
      refused(again, "CLIENT_ID_TAKEN", "Client ID carol is already taken");
      refused(
          again.put("publicKey", new JsonArray()),
          "CLIENT_ID_TAKEN",
          "Client ID carol is already taken");
      carol.expectNothing();
    }
  }

  @Test
  void a_second_registration_on_a_connection_is_refused() {
    client.register("erin");
    refused(registration(), "INVALID_MESSAGE", "This connection has registered already");
    refused(
        "{\"type\":\"register_challenge\",\"payload\":{}}",
        "INVALID_MESSAGE",
        "This connection has registered already");
  }

  @Test
  void a_target_that_cannot_be_stored_is_refused() {
    client.register("frank");
    String words = "Target ID must be a storable string of at most 1024 bytes";
    for (String target :
        new String[] {
          "5",
          "[\"bob\"]",
          "{\"id\":\"bob\"}",
          "\"bob\\u0000\"",
          "\"bob\\ud800\"",
          "\"" + "x".repeat(1_025) + "\"",
          "\"" + "é".repeat(513) + "\""
        }) {
      refused(
          "{\"type\":\"message\",\"payload\":{\"message\":1,\"targetId\":" + target + "}}",
          "INVALID_MESSAGE",
          words);
      refused(
          "{\"type\":\"request_public_key\",\"payload\":{\"targetId\":" + target + "}}",
          "INVALID_MESSAGE",
          words);
    }
    client.message("x".repeat(1_024), "m");
    client.expectQueued("x".repeat(1_024));
  }

  @Test
  void invalid_keys_are_refused() {
    for (Object key :
        new Object[] {
          new JsonArray(),
          "00ff",
          new JsonObject(),
          true,
          new JsonArray().add(256),
          new JsonArray().add(-1),
          new JsonArray().add(1.5),
          new JsonArray().addNull()
        }) {
      refused(
          registration().put("publicKey", key), "INVALID_PUBLIC_KEY", "Invalid public key format");
    }
    JsonArray large = new JsonArray();
    for (int i = 0; i < 4_097; i++) {
      large.add(1);
    }
    refused(
        registration().put("publicKey", large), "INVALID_PUBLIC_KEY", "Invalid public key format");
  }

  @Test
  void malformed_proofs_are_refused() {
    String failed = "Failed to complete registration";
    refused(verifying("algorithm", "rsa"), "INTERNAL_ERROR", failed);
    refused(verifying("algorithm", null), "INTERNAL_ERROR", failed);
    refused(verifying("serializedSignedData", "_-"), "INTERNAL_ERROR", failed);
    refused(verifying("serializedSignedData", "AAAA"), "INTERNAL_ERROR", failed);
    refused(verifying("serializedPublicKey", "AAAA"), "INTERNAL_ERROR", failed);
    refused(verifying("serializedMessage", 5), "INTERNAL_ERROR", failed);
    refused(registration().put("verification", "text"), "INTERNAL_ERROR", failed);
  }

  @Test
  void wrong_proofs_are_refused() {
    refused(verifying("serializedMessage", "AAAA"), "INVALID_PROOF", "Invalid proof");
    refused(
        verifying("serializedPublicKey", TestClient.base64(TestClient.keyOf("eve").publicKey())),
        "INVALID_PROOF",
        "Invalid proof");
  }

  @Test
  void incomplete_messages_and_messages_before_registration_are_refused() {
    refused(
        "{\"type\":\"message\",\"payload\":{\"targetId\":\"bob\"}}",
        "INVALID_MESSAGE",
        "Missing required message fields");
    refused(
        "{\"type\":\"message\",\"payload\":{\"targetId\":\"bob\",\"message\":0}}",
        "INVALID_MESSAGE",
        "Missing required message fields");
    refused(
        "{\"type\":\"message\",\"payload\":[\"targetId\",\"message\"]}",
        "INVALID_MESSAGE",
        "Missing required message fields");
    refused(
        "{\"type\":\"message\",\"payload\":{\"targetId\":\"bob\",\"message\":1}}",
        "REGISTRATION_REQUIRED",
        "You must register before sending messages");
    refused(
        "{\"type\":\"debug_question\",\"payload\":{}}",
        "REGISTRATION_REQUIRED",
        "You must register before sending debug messages");
  }

  @Test
  void a_request_for_the_key_of_an_unknown_peer_fails() {
    refused(
        "{\"type\":\"request_public_key\",\"payload\":{\"targetId\":\"\"}}",
        "INVALID_MESSAGE",
        "Missing target ID");
    refused(
        "{\"type\":\"request_public_key\",\"payload\":\"bob\"}",
        "INVALID_MESSAGE",
        "Missing target ID");
    refused(
        "{\"type\":\"request_public_key\",\"payload\":{\"targetId\":\"b\\\"ob\"}}",
        "PEER_NOT_FOUND",
        "Target peer b\"ob not found");
  }

  @Test
  void a_message_that_cannot_be_stored_is_not_forwarded() {
    try (RunningSignaling lost = RunningSignaling.start(data.resolve("lost"));
        TestClient alice = lost.connect("alice");
        TestClient bob = lost.connect("bob")) {
      lost.loseDisk();
      alice.message("bob", "hi");
      alice.message("nobody", "hi");
      alice.send("request_public_key", new JsonObject().put("targetId", "carol"));
      alice.expectError("INTERNAL_ERROR", "Failed to retrieve public key");
      alice.expectError("INTERNAL_ERROR", "Failed to store message");
      alice.expectError("INTERNAL_ERROR", "Failed to store offline message");
      try (TestClient carol = lost.connect()) {
        carol.send("register", TestClient.registration("carol", KEY));
        carol.expectError("INTERNAL_ERROR", "Failed to complete registration");
      }
      bob.expectNothing();
    }
  }

  @Test
  void errors_come_in_the_order_of_their_requests() {
    client.register("dave");
    client.message("nobody", "one");
    client.message("", "two");
    client.socket.send("not json");

    client.expectError("INVALID_MESSAGE", "Missing required message fields");
    assertThat(client.read().getJsonObject("payload").getString("errorType"))
        .isEqualTo("INTERNAL_ERROR");
    // Nobody waits for this, and it could be taken for the answer to a request.
    client.expectQueued("nobody");
  }
}
