package dev.parley.base;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// SHA-256 without the checked exception, since every Java has the algorithm.
public final class Digests {

  private Digests() {}

  public static byte[] sha256(byte[] bytes) {
    return newSha256().digest(bytes);
  }

  public static MessageDigest newSha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java has SHA-256", e);
    }
  }
}
