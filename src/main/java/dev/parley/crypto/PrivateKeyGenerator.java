package dev.parley.crypto;

import dev.parley.base.secp256k1.Secp256k1;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;

final class PrivateKeyGenerator {

  private static final byte[] ORDER =
      HexFormat.of().parseHex("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141");

  private PrivateKeyGenerator() {}

  /// Generates a secp256k1 private key by rejection sampling.
  static byte[] random(SecureRandom random) {
    byte[] key = new byte[Secp256k1.PRIVATE_KEY_LENGTH];
    do {
      random.nextBytes(key);
    } while (Arrays.compareUnsigned(key, ORDER) >= 0 || Arrays.equals(key, new byte[key.length]));
    return key;
  }
}
