package dev.parley.libp2p.keys;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;

/// Verifies RSA and ECDSA signatures with the JDK. Few peers have such keys.
final class DerKeys {

  private static final int MIN_RSA_BITS = 2_048;
  private static final int MAX_RSA_BITS = 8_192;

  /// The limit on an RSA public exponent, since a long one makes verification expensive. Real keys
  /// use 65537.
  private static final int MAX_RSA_EXPONENT_BITS = 32;

  /// The minimum ECDSA field size, which admits P-256, P-384 and P-521.
  private static final int MIN_CURVE_BITS = 256;

  private DerKeys() {}

  static boolean verifyRsa(byte[] key, byte[] message, byte[] signature) {
    try {
      RSAPublicKey rsa = (RSAPublicKey) read("RSA", key);
      int bits = rsa.getModulus().bitLength();
      return bits >= MIN_RSA_BITS
          && bits <= MAX_RSA_BITS
          && rsa.getPublicExponent().bitLength() <= MAX_RSA_EXPONENT_BITS
          && verify("SHA256withRSA", rsa, message, signature);
    } catch (GeneralSecurityException notAKey) {
      return false;
    }
  }

  static boolean verifyEcdsa(byte[] key, byte[] message, byte[] signature) {
    try {
      ECPublicKey point = (ECPublicKey) read("EC", key);
      return point.getParams().getCurve().getField().getFieldSize() >= MIN_CURVE_BITS
          && verify("SHA256withECDSA", point, message, signature);
    } catch (GeneralSecurityException notAKey) {
      return false;
    }
  }

  private static PublicKey read(String algorithm, byte[] der) throws GeneralSecurityException {
    return KeyFactory.getInstance(algorithm).generatePublic(new X509EncodedKeySpec(der));
  }

  private static boolean verify(String algorithm, PublicKey key, byte[] message, byte[] signature)
      throws GeneralSecurityException {
    Signature verifier = Signature.getInstance(algorithm);
    verifier.initVerify(key);
    verifier.update(message);
    return verifier.verify(signature);
  }
}
