package dev.parley.base.secp256k1;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// ECDSA over secp256k1. Implementations are stateless, thread-safe, and give identical results.
public interface Secp256k1 {

  /// The system property that chooses BouncyCastle when set to `true`: unpacking the native library
  /// takes longer than a few signatures.
  String PORTABLE = "parley.secp256k1.portable";

  int HASH_LENGTH = 32;
  int PRIVATE_KEY_LENGTH = 32;
  int POINT_LENGTH = 64;
  int SIGNATURE_LENGTH = 64;

  /// Signs deterministically (RFC 6979).
  ///
  /// @return `r[32] || s[32]`, s low
  /// @throws IllegalArgumentException if the private key is zero, or not below the order
  byte[] sign(byte[] hash, byte[] privateKey);

  /// Whether a key signed a hash.
  ///
  /// @param publicKey in its compressed form; false if it is not a point on the curve
  /// @param signature r and s, both in range and s low
  boolean verify(byte[] publicKey, byte[] hash, byte[] signature);

  /// The public key that made a signature over a hash.
  ///
  /// @param signature begins with r and s
  /// @param recoveryId 0 or 1: the parity of the point that r is taken from
  /// @return x and y, 64 bytes without the leading 0x04, or null if no key can have made it
  byte @Nullable [] recover(byte[] hash, byte[] signature, int recoveryId);

  /// The public key as x and y, 64 bytes without the leading 0x04.
  ///
  /// @throws IllegalArgumentException if the private key is zero, or not below the order
  byte[] publicPoint(byte[] privateKey);

  /// The name of the implementation, for logs.
  String name();

  /// Whether this is the native library, and not its slower substitute.
  default boolean isNative() {
    return this instanceof NativeSecp256k1;
  }

  /// The public key in its compressed form of 33 bytes.
  default byte[] publicKey(byte[] privateKey) {
    byte[] point = publicPoint(privateKey);
    byte[] compressed = new byte[1 + POINT_LENGTH / 2];
    compressed[0] = (byte) (2 | point[POINT_LENGTH - 1] & 1);
    System.arraycopy(point, 0, compressed, 1, POINT_LENGTH / 2);
    return compressed;
  }

  /// Like [#sign], followed by the recovery id, 0 or 1.
  default byte[] signRecoverable(byte[] hash, byte[] privateKey) {
    byte[] signature = Arrays.copyOf(sign(hash, privateKey), SIGNATURE_LENGTH + 1);
    // There are only two recovery ids, so testing one is enough.
    boolean zero = Arrays.equals(publicPoint(privateKey), recover(hash, signature, 0));
    signature[SIGNATURE_LENGTH] = (byte) (zero ? 0 : 1);
    return signature;
  }

  /// The fastest implementation that runs on this machine.
  static Secp256k1 load() {
    return FastestSecp256k1.INSTANCE;
  }
}
