package dev.parley.protocol;

import org.bouncycastle.crypto.digests.Blake3Digest;

/// BLAKE3-256 without a key.
public final class Blake3 {

  private static final int LENGTH = 32;

  private Blake3() {}

  public static byte[] hash(byte[] input) {
    return hash(input, 0, input.length);
  }

  public static byte[] hash(byte[] input, int offset, int length) {
    Hasher hasher = new Hasher();
    hasher.update(input, offset, length);
    return hasher.digest();
  }

  /// Hashes data incrementally.
  public static final class Hasher {

    private final Blake3Digest digest = new Blake3Digest(Byte.SIZE * LENGTH);

    public void update(byte[] input) {
      update(input, 0, input.length);
    }

    public void update(byte[] input, int offset, int length) {
      digest.update(input, offset, length);
    }

    /// Returns the hash. The hasher must not be used afterwards.
    public byte[] digest() {
      byte[] hash = new byte[LENGTH];
      digest.doFinal(hash, 0);
      return hash;
    }
  }
}
