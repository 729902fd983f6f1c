package dev.parley.compat.demos.server.l2ps;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Normalizes public keys in hex, which identify peers.
final class PeerKey {

  private static final Pattern HEX = Pattern.compile("(0[xX])?[0-9a-fA-F]{1,256}");

  /// The length of an Ed25519 key in hex.
  private static final int SHORTEST = 64;

  private PeerKey() {}

  /// The key in lower case without `0x`; null if it isn't hex.
  static @Nullable String canonical(String spelled) {
    return HEX.matcher(spelled).matches() ? withoutPrefix(spelled).toLowerCase(Locale.ROOT) : null;
  }

  /// Normalizes a public key; returns null unless it is valid for a registration.
  static @Nullable String registrable(String spelled) {
    String key = canonical(spelled);
    return key == null || key.length() < SHORTEST ? null : key;
  }

  static String withoutPrefix(String hex) {
    return hex.startsWith("0x") || hex.startsWith("0X") ? hex.substring(2) : hex;
  }
}
