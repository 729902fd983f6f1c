package dev.parley.crypto;

import dev.parley.base.MalformedException;
import dev.parley.protocol.records.SigningString;
import java.nio.charset.StandardCharsets;

/// Computes the hash that is signed for a text, by signature version.
final class TextDigest {

  private static final String PERSONAL = "\u0019Ethereum Signed Message:\n";

  private TextDigest() {}

  static byte[] of(int version, byte[] text) {
    return switch (version) {
      case SigningString.PLAIN -> Keccak256.hash(text);
      case SigningString.PERSONAL_SIGN ->
          Keccak256.hash((PERSONAL + text.length).getBytes(StandardCharsets.US_ASCII), text);
      default -> throw new MalformedException("sv", "must be 1 or 2");
    };
  }
}
