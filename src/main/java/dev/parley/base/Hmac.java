package dev.parley.base;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// HMAC, to derive a key or a password from a secret.
public final class Hmac {

  private Hmac() {}

  /// Returns the 32-byte MAC of the concatenated `parts`.
  public static byte[] sha256(byte[] key, byte[]... parts) {
    return mac("HmacSHA256", key, parts);
  }

  /// Returns the 20-byte MAC, for protocols that require SHA-1.
  public static byte[] sha1(byte[] key, byte[] message) {
    return mac("HmacSHA1", key, message);
  }

  private static byte[] mac(String algorithm, byte[] key, byte[]... parts) {
    try {
      Mac mac = Mac.getInstance(algorithm);
      mac.init(new SecretKeySpec(key, algorithm));
      for (byte[] part : parts) {
        mac.update(part);
      }
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has " + algorithm, e);
    }
  }
}
