package dev.parley.base.secp256k1;

import fr.acinq.secp256k1.Secp256k1Exception;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// libsecp256k1 over JNI.
public final class NativeSecp256k1 implements Secp256k1 {

  private final fr.acinq.secp256k1.Secp256k1 library;

  /// Loads the library; throws an exception or a linkage error if it is not available.
  public NativeSecp256k1() {
    library = fr.acinq.secp256k1.Secp256k1.get();
  }

  @Override
  public byte[] sign(byte[] hash, byte[] privateKey) {
    requireKey(privateKey);
    return library.sign(hash, privateKey);
  }

  @Override
  public boolean verify(byte[] publicKey, byte[] hash, byte[] signature) {
    try {
      // Checks the length first, since the library would read a longer signature as DER.
      return signature.length == SIGNATURE_LENGTH && library.verify(signature, hash, publicKey);
    } catch (Secp256k1Exception notAPoint) {
      return false;
    }
  }

  @Override
  public byte @Nullable [] recover(byte[] hash, byte[] signature, int recoveryId) {
    if ((recoveryId & 1) != recoveryId) {
      throw new IllegalArgumentException("recovery id must be 0 or 1");
    }
    try {
      byte[] numbers = Arrays.copyOf(signature, SIGNATURE_LENGTH);
      return withoutPrefix(library.ecdsaRecover(numbers, hash, recoveryId));
    } catch (Secp256k1Exception _) {
      // The library throws if a number is out of range, or if no curve point has r as its x.
      return null;
    }
  }

  @Override
  public byte[] publicPoint(byte[] privateKey) {
    requireKey(privateKey);
    return withoutPrefix(library.pubkeyCreate(privateKey));
  }

  private void requireKey(byte[] privateKey) {
    if (privateKey.length != PRIVATE_KEY_LENGTH || !library.secKeyVerify(privateKey)) {
      throw new IllegalArgumentException("not a private key");
    }
  }

  private static byte[] withoutPrefix(byte[] uncompressed) {
    return Arrays.copyOfRange(uncompressed, 1, 1 + POINT_LENGTH);
  }

  @Override
  public String name() {
    return "libsecp256k1";
  }
}
