package dev.parley.compat.demos.server.signaling;

import java.util.HexFormat;
import java.util.regex.Pattern;

/// Ids that name the signing key of their owner: `0x` and the key in hex.
final class KeyId {

  /// Matches an id that is a key in hex. No algorithm has shorter keys, so a shorter id is a chosen
  /// name.
  private static final Pattern ANY = Pattern.compile("0[xX][0-9a-fA-F]{64,}");

  private static final Pattern ED25519 = Pattern.compile("0x[0-9a-f]{64}");

  private KeyId() {}

  static String of(byte[] signingKey) {
    return "0x" + HexFormat.of().formatHex(signingKey);
  }

  /// Whether an id is a key in hex, in any spelling.
  static boolean isOne(String id) {
    return ANY.matcher(id).matches();
  }

  /// Whether an id can be registered on a strict server.
  static boolean isStrict(String id) {
    return ED25519.matcher(id).matches();
  }
}
