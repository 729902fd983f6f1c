package dev.parley.compat.demos.client;

import dev.parley.compat.demos.proof.KemPublicKey;
import dev.parley.compat.demos.proof.ProofKey;
import dev.parley.compat.demos.proof.SealedMessage;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/// Encodes and decodes signaling frames.
final class SignalingFrames {

  private SignalingFrames() {}

  private static String frame(String type, JsonObject payload) {
    return new JsonObject().put("type", type).put("payload", payload).encode();
  }

  /// Requests a challenge, so that the signed proof cannot be replayed.
  static String challenge() {
    return frame("register_challenge", new JsonObject());
  }

  /// Returns the bytes to sign in response to a challenge.
  static byte[] challenged(String challenge, KemPublicKey key, String id) {
    return new JsonArray()
        .add("im-register-v1")
        .add(id)
        .add(numbers(key))
        .add(challenge)
        .encode()
        .getBytes(StandardCharsets.UTF_8);
  }

  /// Encodes a registration, which opts in to client acknowledgements.
  ///
  /// @param message the signed bytes: the key, as in the original client, or a challenge response
  static String register(String id, KemPublicKey key, ProofKey proof, byte[] message) {
    JsonObject verification =
        new JsonObject()
            .put("algorithm", proof.algorithm().wireName())
            .put("serializedSignedData", base64(proof.sign(message)))
            .put("serializedPublicKey", base64(proof.publicKey()))
            .put("serializedMessage", base64(message));
    return frame(
        "register",
        new JsonObject()
            .put("clientId", id)
            .put("publicKey", numbers(key))
            .put("verification", verification)
            .put("acks", true));
  }

  private static JsonArray numbers(KemPublicKey key) {
    JsonArray numbers = new JsonArray();
    for (byte b : key.encoded().view()) {
      numbers.add(b & 0xff);
    }
    return numbers;
  }

  static String discover() {
    return frame("discover", new JsonObject());
  }

  static String requestKey(String peer) {
    return frame("request_public_key", new JsonObject().put("targetId", peer));
  }

  /// Encodes a message frame.
  ///
  /// @param id the message id, for servers that acknowledge messages
  static String message(String peer, SealedMessage sealed, String id) {
    JsonObject message =
        new JsonObject()
            .put("algorithm", SealedMessage.ALGORITHM)
            .put("serializedCipherText", base64(sealed.cipherText().view()))
            .put("serializedEncryptedData", base64(sealed.encryptedData().view()));
    return frame(
        "message",
        new JsonObject().put("targetId", peer).put("message", message).put("messageId", id));
  }

  static String response(String question, Object response) {
    return frame(
        "peer_response", new JsonObject().put("questionId", question).put("response", response));
  }

  /// Reads an encrypted message; empty if it is something else.
  static Optional<SealedMessage> sealed(JsonObject payload) {
    JsonObject message = DemosFrameReader.object(payload, "message");
    try {
      return DemosFrameReader.text(message, "algorithm").equals(SealedMessage.ALGORITHM)
          ? Optional.of(
              new SealedMessage(
                  decoded(message, "serializedCipherText"),
                  decoded(message, "serializedEncryptedData")))
          : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static Bytes decoded(JsonObject message, String name) {
    return Bytes.of(Base64.getDecoder().decode(DemosFrameReader.text(message, name)));
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
