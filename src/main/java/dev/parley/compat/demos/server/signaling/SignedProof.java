package dev.parley.compat.demos.server.signaling;

import dev.parley.base.Digests;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.server.Json;
import dev.parley.protocol.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// The signed proof of a registration.
///
/// @param signature by the key over the message
record SignedProof(ProofAlgorithm algorithm, byte[] key, byte[] message, byte[] signature) {

  /// The prefix of a signed challenge response.
  private static final String CHALLENGE = "[\"im-register-v1\",";

  private static final int MAX_TEXT = 64 * 1024;

  /// Parses a registration proof. Throws [IllegalArgumentException] if it is malformed.
  static SignedProof read(Json verification) {
    Json.Members members =
        verification.members(
            "algorithm", "serializedSignedData", "serializedPublicKey", "serializedMessage");
    ProofAlgorithm algorithm =
        ProofAlgorithm.named(text(members, "algorithm"))
            .orElseThrow(() -> new IllegalArgumentException("unknown algorithm"));
    return new SignedProof(
        algorithm,
        base64(members, "serializedPublicKey"),
        base64(members, "serializedMessage"),
        base64(members, "serializedSignedData"));
  }

  /// Verifies the signature, which is slow; see [ProofAlgorithm#verify].
  boolean holds() {
    return algorithm.verify(key, message, signature);
  }

  /// Whether the signed message has the form of a challenge response.
  boolean isForChallenge() {
    byte[] start = CHALLENGE.getBytes(StandardCharsets.US_ASCII);
    return message.length > start.length
        && Arrays.equals(message, 0, start.length, start, 0, start.length);
  }

  /// Whether the proof was signed for this registration.
  ///
  /// @param publicKey the key being registered
  /// @param challenge the challenge issued to the connection
  boolean covers(String clientId, byte[] publicKey, @Nullable String challenge) {
    if (!isForChallenge()) {
      return Arrays.equals(message, publicKey);
    }
    return challenge != null
        && clientId.equals(KeyId.of(key))
        && MessageDigest.isEqual(message, answer(clientId, publicKey, challenge));
  }

  /// Returns the bytes that a client must sign in response to a challenge.
  static byte[] answer(String clientId, byte[] publicKey, String challenge) {
    StringBuilder text = new StringBuilder(256 + 4 * publicKey.length);
    text.append(CHALLENGE).append('"').append(clientId).append("\",[");
    for (int i = 0; i < publicKey.length; i++) {
      text.append(i == 0 ? "" : ",").append(publicKey[i] & 0xff);
    }
    text.append("],\"").append(challenge).append("\"]");
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  /// A hash of the algorithm and the key.
  Bytes fingerprint() {
    return Bytes.of(Digests.sha256(joined(named(), key)));
  }

  private byte[] named() {
    return (algorithm.wireName() + ":").getBytes(StandardCharsets.US_ASCII);
  }

  private static byte[] joined(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  private static String text(Json.Members members, String name) {
    Json member = members.get(name);
    if (!member.isText() || member.length() > MAX_TEXT) {
      throw new IllegalArgumentException(name + " is not a text of at most " + MAX_TEXT);
    }
    return member.text();
  }

  private static byte[] base64(Json.Members members, String name) {
    return Base64.getDecoder().decode(text(members, name));
  }
}
