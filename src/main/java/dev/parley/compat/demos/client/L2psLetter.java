package dev.parley.compat.demos.client;

import dev.parley.compat.demos.proof.InvalidProof;
import dev.parley.compat.demos.proof.L2psHash;
import dev.parley.compat.demos.proof.NetworkKey;
import dev.parley.compat.demos.proof.NetworkKey.Sealed;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.proof.ProofKey;
import dev.parley.compat.demos.proof.Undecryptable;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/// A text message of an L2PS network: the inner envelope, encrypted with the network's key. All
/// members have that key, so a signature over the hash of sender, recipient, text and time proves
/// the author.
///
/// @param text the text
/// @param signed whether the signature proves that the sender wrote it to this recipient
public record L2psLetter(String text, boolean signed) {

  /// The maximum text size, which stays within the servers' limit of 128 KiB of base64.
  public static final int MAX_TEXT_BYTES = 32 * 1024;

  /// An encrypted message, ready to send.
  ///
  /// @param hash covers the public fields and the ciphertext, since the hash of a short plaintext
  ///   could be brute-forced
  public record Outgoing(Encrypted encrypted, String hash) {}

  /// Signs and encrypts a message. CPU-intensive.
  static Outgoing seal(
      ProofKey from, String to, String text, long timestamp, NetworkKey key, SecureRandom random) {
    String address = address(from);
    String content = L2psHash.of(address, to, text, timestamp);
    JsonObject envelope =
        new JsonObject()
            .put("id", UUID.randomUUID().toString())
            .put("from", address)
            .put("to", to)
            .put("type", "text")
            .put("content", text)
            .put("timestamp", timestamp)
            .put("signature", HexFormat.of().formatHex(from.sign(utf8(content))));
    Sealed sealed = key.seal(utf8(envelope.encode()), random);
    Encrypted encrypted = new Encrypted(base64(sealed.ciphertext()), base64(sealed.nonce()), "");
    return new Outgoing(encrypted, L2psHash.of(address, to, encrypted.ciphertext(), timestamp));
  }

  /// Decrypts and verifies a message. CPU-intensive.
  public static L2psLetter open(Encrypted encrypted, String from, String to, NetworkKey key)
      throws Undecryptable {
    byte[] plain = key.open(sealed(encrypted));
    String text = new String(plain, StandardCharsets.UTF_8);
    Optional<JsonObject> envelope =
        DemosFrameReader.parse(text).filter(json -> json.getValue("content") instanceof String);
    return envelope
        .map(json ->
            new L2psLetter(DemosFrameReader.text(json, "content"), isSigned(json, from, to)))
        .orElseGet(() -> new L2psLetter(text, false));
  }

  private static Sealed sealed(Encrypted encrypted) {
    Base64.Decoder decoder = Base64.getDecoder();
    try {
      return new Sealed(
          Bytes.of(decoder.decode(encrypted.nonce())),
          Bytes.of(decoder.decode(encrypted.ciphertext())));
    } catch (IllegalArgumentException _) {
      return new Sealed(Bytes.EMPTY, Bytes.EMPTY);
    }
  }

  private static boolean isSigned(JsonObject envelope, String from, String to) {
    String text = DemosFrameReader.text(envelope, "content");
    long timestamp = DemosFrameReader.number(envelope, "timestamp").orElse(-1L);
    byte[] message = utf8(L2psHash.of(from, to, text, timestamp));
    try {
      return DemosFrameReader.text(envelope, "from").equals(from)
          && DemosFrameReader.text(envelope, "to").equals(to)
          && ProofAlgorithm.ED25519.verify(
              HexFormat.of().parseHex(from),
              message,
              HexFormat.of().parseHex(DemosFrameReader.text(envelope, "signature")));
    } catch (InvalidProof | IllegalArgumentException _) {
      return false;
    }
  }

  /// Normalizes an address that a person typed.
  ///
  /// @throws IllegalArgumentException if it is invalid
  public static String parseAddress(String typed) {
    String digits = typed.toLowerCase(Locale.ROOT).replaceFirst("^0x", "");
    if (!digits.matches("[0-9a-f]{64,256}")) {
      throw new IllegalArgumentException("an address has 64 hex digits, unlike " + typed);
    }
    return digits;
  }

  static String address(ProofKey key) {
    return HexFormat.of().formatHex(key.publicKey());
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String base64(Bytes bytes) {
    return Base64.getEncoder().encodeToString(bytes.view());
  }
}
