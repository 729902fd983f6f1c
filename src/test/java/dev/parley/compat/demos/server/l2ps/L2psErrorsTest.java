package dev.parley.compat.demos.server.l2ps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.compat.demos.server.TestSocket;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions.Network;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Every refusal of the protocol, in the order of the checks.
class L2psErrorsTest {

  private static final String MEMBER =
      "ea4a6c63e29c520abef5507b132ec5f9954776aebebe7b92421eea691446d22c";

  @TempDir private static Path data;

  private static RunningServer server;
  private static Peer ann;
  private Peer stranger;

  @BeforeAll
  static void start() {
    server =
        RunningServer.start(
            data,
            OptionsEditor.with(
                RunningServer.options(),
                "networks",
                List.of(
                    new Network(RunningServer.NETWORK, Set.of()),
                    new Network("closed", Set.of(MEMBER)))));
    ann = Peer.registered(server, 2);
  }

  /// So many registrations of one connection would be too many.
  @BeforeEach
  void connect() {
    stranger = Peer.connect(server, 1);
  }

  @AfterEach
  void disconnect() {
    stranger.close();
  }

  @AfterAll
  static void stop() {
    ann.close();
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "not json|Invalid JSON",
        "{\"type\":\"discover\"|Invalid JSON",
        "null|Missing or invalid type/payload",
        "7|Missing or invalid type/payload",
        "[]|Missing or invalid type/payload",
        "{\"payload\":{}}|Missing or invalid type/payload",
        "{\"type\":5,\"payload\":{}}|Missing or invalid type/payload",
        "{\"type\":\"discover\"}|Missing or invalid type/payload",
        "{\"type\":\"discover\",\"payload\":null}|Missing or invalid type/payload",
        "{\"type\":\"discover\",\"payload\":\"text\"}|Missing or invalid type/payload",
        "{\"type\":\"ack\",\"payload\":{}}|Unknown type: ack",
        "{\"type\":\"nope\",\"payload\":[]}|Unknown type: nope",
        "{\"type\":\"register\",\"payload\":{}}|Missing publicKey, l2psUid, or proof",
        "{\"type\":\"register\",\"payload\":{\"publicKey\":5,\"l2psUid\":{},\"proof\":12}}"
            + "|Missing publicKey, l2psUid, or proof",
        "{\"type\":\"register\",\"payload\":{\"publicKey\":\"xyz\",\"l2psUid\":\"nope\",\"proof\":\"00\"}}"
            + "|Invalid publicKey format (expected hex)",
      })
  void a_malformed_message_is_refused(String message, String words) {
    assertRefused(stranger.ask(message), "INVALID_MESSAGE", words);
  }

  @ParameterizedTest
  @CsvSource({
    "send,Register before sending",
    "history,Register first",
    "discover,Register before discovering peers",
    "request_public_key,Register before requesting public keys",
  })
  void an_unregistered_client_is_told_to_register_first(String type, String words) {
    JsonObject frame = new JsonObject().put("type", type).put("payload", new JsonObject());
    assertRefused(stranger.ask(frame), "REGISTRATION_REQUIRED", words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "send|{}|Missing to, encrypted, or messageHash",
        "send|{\"to\":\"bb\",\"encrypted\":{},\"messageHash\":\"\"}|Missing to, encrypted, or messageHash",
        "send|{\"to\":\"bb\",\"encrypted\":{},\"messageHash\":\"h\"}"
            + "|Encrypted payload must have ciphertext and nonce",
        "send|{\"to\":\"bb\",\"encrypted\":\"text\",\"messageHash\":\"h\"}"
            + "|Encrypted payload must have ciphertext and nonce",
        "send|{\"to\":\"bb\",\"encrypted\":{\"ciphertext\":\"x\"},\"messageHash\":\"h\"}"
            + "|Encrypted payload must have ciphertext and nonce",
        "send|{\"to\":\"bb\",\"encrypted\":{\"ciphertext\":\"x\",\"nonce\":[\"n\"]},\"messageHash\":\"h\"}"
            + "|Encrypted payload must have ciphertext and nonce",
        "send|{\"to\":5,\"encrypted\":{\"ciphertext\":\"x\",\"nonce\":\"n\"},\"messageHash\":\"h\"}"
            + "|Missing to, encrypted, or messageHash",
        "send|{\"to\":\"bb\",\"encrypted\":{\"ciphertext\":\"x\",\"nonce\":\"n\"},\"messageHash\":[\"h\"]}"
            + "|Missing to, encrypted, or messageHash",
        "send|{\"to\":\"bob\",\"encrypted\":{\"ciphertext\":\"x\",\"nonce\":\"n\"},\"messageHash\":\"h\"}"
            + "|Invalid key format (expected hex)",
        "history|{}|Missing peerKey or proof",
        "history|{\"peerKey\":\"b\"}|Missing peerKey or proof",
        "history|{\"peerKey\":\"bob\",\"proof\":\"00\"}|Invalid key format (expected hex)",
        "request_public_key|{}|Missing targetId",
      })
  void a_missing_field_is_named(String type, String payload, String words) {
    String frame = String.format(Locale.ROOT, "{\"type\":\"%s\",\"payload\":%s}", type, payload);
    assertRefused(ann.ask(frame), "INVALID_MESSAGE", words);
  }

  @Test
  void sending_to_yourself_is_refused_in_any_spelling() {
    assertRefused(
        ann.send(ann.address.toUpperCase(java.util.Locale.ROOT), "h"),
        "INVALID_MESSAGE",
        "Cannot send message to yourself");
  }

  @Test
  void an_unknown_network_is_reported_before_the_proof_is_checked() {
    JsonObject frame = stranger.registration("nowhere");
    frame.getJsonObject("payload").put("proof", "00");
    assertRefused(stranger.ask(frame), "L2PS_NOT_FOUND", "L2PS network nowhere not found");
  }

  @Test
  void a_non_member_cannot_find_a_private_network() {
    assertRefused(
        stranger.ask(stranger.registration("closed")),
        "L2PS_NOT_FOUND",
        "L2PS network closed not found");
    try (Peer member = Peer.connect(server, 7)) {
      assertThat(member.ask(member.registration("closed")).getString("type"))
          .isEqualTo("registered");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "00|Proof verification error: an ed25519 signature has 64 bytes, not 1",
        "zz|Proof verification error: an ed25519 signature has 64 bytes, not 1",
      })
  void a_malformed_proof_is_refused_with_the_reason(String proof, String words) {
    assertRefused(stranger.ask(withProof(proof)), "INVALID_PROOF", words);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "a", "z", "é"})
  void a_wrong_proof_is_refused(String digit) {
    assertRefused(
        stranger.ask(withProof(digit.repeat(128))),
        "INVALID_PROOF",
        "Signature verification failed");
  }

  @Test
  void a_proof_with_a_mismatched_timestamp_is_refused() {
    JsonObject frame = stranger.registration(RunningServer.NETWORK);
    frame.put("timestamp", frame.getLong("timestamp") + 1);
    assertRefused(stranger.ask(frame), "INVALID_PROOF", "Signature verification failed");
    frame.remove("timestamp");
    assertRefused(stranger.ask(frame), "INVALID_PROOF", "Signature verification failed");
  }

  @Test
  void a_wrong_proof_for_the_history_is_refused() {
    JsonObject wrong = ann.history(MEMBER, new JsonObject());
    wrong.put("timestamp", wrong.getLong("timestamp") + 1);
    assertRefused(ann.ask(wrong), "INVALID_PROOF", "History proof failed");
    wrong.getJsonObject("payload").put("proof", "00");
    assertRefused(ann.ask(wrong), "INVALID_PROOF", "Proof verification error");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"limit\":\"5\"}",
        "{\"limit\":{}}",
        "{\"limit\":true}",
        "{\"before\":\"abc\"}",
        "{\"before\":\"\"}",
        "{\"before\":-1}",
        "{\"before\":1.5}",
        "{\"before\":1000000000000000}",
        "{\"before\":[1]}"
      })
  void invalid_limits_are_refused(String more) {
    JsonObject answer = ann.ask(ann.history(MEMBER, new JsonObject(more)));
    assertThat(answer.getJsonObject("payload").getString("code")).isEqualTo("INVALID_MESSAGE");
  }

  @Test
  void a_frame_as_large_as_allowed_is_taken_and_a_larger_one_ends_the_connection() {
    String start = "{\"type\":\"nope\",\"payload\":{},\"x\":\"";
    String fits = start + "é".repeat((262_144 - start.length() - 2) / 2) + "\"}";
    assertRefused(ann.ask(fits), "INVALID_MESSAGE", "Unknown type: nope");
    ann.socket().send(TestSocket.BINARY, "null".getBytes(StandardCharsets.UTF_8));
    assertRefused(ann.read(), "INVALID_MESSAGE", "Missing or invalid type/payload");
    try (Peer other = Peer.connect(server, 8)) {
      other.socket().tryRaw(TestSocket.frame(true, TestSocket.TEXT, new byte[262_145]));
      assertThat(other.isHungUp()).isTrue();
    }
  }

  @Test
  void a_ciphertext_at_the_size_limit_is_accepted_and_a_larger_one_is_refused() {
    assertThat(ann.ask(Peer.letter(MEMBER, "large", "x".repeat(131_072))).getString("type"))
        .isEqualTo("message_queued");
    assertRefused(
        ann.ask(Peer.letter(MEMBER, "larger", "x".repeat(131_073))),
        "INVALID_MESSAGE",
        "Ciphertext too large (max 131072 bytes)");
  }

  @Test
  void a_hash_has_at_most_2048_bytes() {
    assertThat(ann.send(MEMBER, "h".repeat(2_048)).getString("type")).isEqualTo("message_queued");
    for (String hash : List.of("h".repeat(2_049), "漢".repeat(683))) {
      assertRefused(
          ann.send(MEMBER, hash), "INVALID_MESSAGE", "messageHash too large (max 2048 bytes)");
    }
  }

  @Test
  void names_with_invalid_unicode_are_refused() {
    JsonObject answer =
        ann.ask(
            "{\"type\":\"send\",\"payload\":{\"to\":\"bb\",\"messageHash\":\"\\ud800\","
                + "\"encrypted\":{\"ciphertext\":\"x\",\"nonce\":\"y\"}}}");
    assertThat(answer.getJsonObject("payload").getString("code")).isEqualTo("INVALID_MESSAGE");
  }

  @Test
  void an_error_has_the_id_of_its_request() {
    JsonObject frame = new JsonObject("{\"type\":\"nope\",\"payload\":{},\"requestId\":\"req_1\"}");
    assertThat(ann.ask(frame).getString("requestId")).isEqualTo("req_1");
    assertThat(ann.ask(frame.put("requestId", 5)).getInteger("requestId")).isEqualTo(5);
    assertThat(ann.ask(frame.put("requestId", "x".repeat(600))).containsKey("requestId")).isFalse();
    frame.remove("requestId");
    assertThat(ann.ask(frame).containsKey("requestId")).isFalse();
  }

  private JsonObject withProof(String proof) {
    JsonObject frame = stranger.registration(RunningServer.NETWORK);
    frame.getJsonObject("payload").put("proof", proof);
    return frame;
  }

  private static void assertRefused(JsonObject answer, String code, String message) {
    assertThat(answer.getString("type")).as(answer.encode()).isEqualTo("error");
    assertThat(answer.getJsonObject("payload"))
        .isEqualTo(new JsonObject().put("code", code).put("message", message));
    assertThat(answer.getLong("timestamp")).isEqualTo(server.now.get());
  }
}
