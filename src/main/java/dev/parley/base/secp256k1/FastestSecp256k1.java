package dev.parley.base.secp256k1;

import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// Chooses the native or the portable implementation, once per process.
final class FastestSecp256k1 {

  /// The expected signature and public key of the self-test, from the portable implementation.
  private static final String SIGNED =
      "9d0bad576719d32ae76bedb34c774866673cbde3f4e12951555c9408e6ce774b"
          + "2876e7102f204f6bfee26c967c3926ce702cf97d4b010062e193f763190f677600";

  private static final String SIGNER =
      "4d4b6cd1361032ca9bd2aeb9d900aa4d45d9ead80ac9423374c451a7254d0766"
          + "2a3eada2d0fe208b6d257ceb0f064284662e857f57b66b54c198bd310ded36d0";

  static final Secp256k1 INSTANCE = choose();

  private FastestSecp256k1() {}

  private static Secp256k1 choose() {
    if (Boolean.getBoolean(Secp256k1.PORTABLE)) {
      return new BouncySecp256k1();
    }
    try {
      Secp256k1 fast = new NativeSecp256k1();
      check(fast);
      return fast;
    } catch (RuntimeException | LinkageError e) {
      return new BouncySecp256k1("BouncyCastle, several times slower than native: " + cause(e));
    }
  }

  /// A self-test: a library that loads may still compute wrong results.
  private static void check(Secp256k1 fast) {
    byte[] hash = new byte[Secp256k1.HASH_LENGTH];
    byte[] key = new byte[Secp256k1.PRIVATE_KEY_LENGTH];
    Arrays.fill(hash, (byte) 1);
    Arrays.fill(key, (byte) 2);
    byte[] signed = fast.signRecoverable(hash, key);
    byte[] signer = fast.recover(hash, signed, signed[Secp256k1.SIGNATURE_LENGTH]);
    byte[] signature = Arrays.copyOf(signed, Secp256k1.SIGNATURE_LENGTH);
    boolean right =
        HexFormat.of().formatHex(signed).equals(SIGNED)
            && HexFormat.of().formatHex(signer).equals(SIGNER)
            && fast.verify(fast.publicKey(key), hash, signature)
            && !fast.verify(fast.publicKey(key), key, signature);
    if (!right) {
      throw new IllegalStateException("the native library computes wrong results");
    }
  }

  private static @Nullable String cause(Throwable e) {
    Throwable root = e;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root.getMessage();
  }
}
