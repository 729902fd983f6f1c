package dev.parley.compat.demos.proof;

import dev.parley.protocol.Bytes;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Cipher;
import org.bouncycastle.crypto.SecretWithEncapsulation;
import org.bouncycastle.crypto.kems.MLKEMGenerator;
import org.bouncycastle.crypto.params.MLKEMParameters;
import org.bouncycastle.crypto.params.MLKEMPublicKeyParameters;

/// A validated ML-KEM-768 public key, which encrypts messages for the owner of its [KemKey].
public final class KemPublicKey {

  public static final int LENGTH = 1184;

  /// The ML-KEM modulus q. Except for its last 32 bytes, a key consists of 12-bit numbers below q.
  private static final int MODULUS = 3329;

  private static final int SEED_BYTES = 32;

  private final Bytes encoded;
  private final MLKEMPublicKeyParameters parameters;

  private KemPublicKey(Bytes encoded) {
    this.encoded = encoded;
    this.parameters = new MLKEMPublicKeyParameters(MLKEMParameters.ml_kem_768, encoded.toArray());
  }

  /// Throws [IllegalArgumentException] if these bytes are not a valid key.
  public static KemPublicKey of(byte[] encoded) {
    return parse(encoded)
        .orElseThrow(() -> new IllegalArgumentException("not an ML-KEM-768 public key"));
  }

  /// Parses and validates a key (FIPS 203, 7.2); empty if it is invalid.
  public static Optional<KemPublicKey> parse(byte[] encoded) {
    return encoded.length == LENGTH && isReduced(encoded)
        ? Optional.of(new KemPublicKey(Bytes.of(encoded.clone())))
        : Optional.empty();
  }

  private static boolean isReduced(byte[] encoded) {
    for (int i = 0; i < LENGTH - SEED_BYTES; i += 3) {
      int three = encoded[i] & 0xff | (encoded[i + 1] & 0xff) << 8 | (encoded[i + 2] & 0xff) << 16;
      if ((three & 0xfff) >= MODULUS || three >>> 12 >= MODULUS) {
        return false;
      }
    }
    return true;
  }

  public Bytes encoded() {
    return encoded;
  }

  /// Encrypts a text so that only the key's owner reads it.
  public SealedMessage seal(byte[] text, SecureRandom random) {
    byte[] nonce = new byte[SealedMessage.NONCE_BYTES];
    random.nextBytes(nonce);
    SecretWithEncapsulation made = new MLKEMGenerator(random).generateEncapsulated(parameters);
    byte[] shared = made.getSecret();
    try {
      Cipher cipher = KemKey.cipher(Cipher.ENCRYPT_MODE, shared, nonce);
      byte[] sealed = Arrays.copyOf(nonce, nonce.length + cipher.getOutputSize(text.length));
      cipher.doFinal(text, 0, text.length, sealed, nonce.length);
      return new SealedMessage(Bytes.of(made.getEncapsulation()), Bytes.of(sealed));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    } finally {
      Arrays.fill(shared, (byte) 0);
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof KemPublicKey that && that.encoded.equals(encoded);
  }

  @Override
  public int hashCode() {
    return encoded.hashCode();
  }

  @Override
  public String toString() {
    return encoded.toHex();
  }
}
