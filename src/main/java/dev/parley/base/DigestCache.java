package dev.parley.base;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Remembers recent keys by their SHA-256 digests. Thread-safe.
///
/// It is a set-associative cache with FIFO eviction in each set. Unlike a map it keeps no object
/// for an entry, so a key for every message gives the garbage collector nothing to promote.
public final class DigestCache {

  private static final int DIGEST_BYTES = 32;
  private static final int WAYS = 8;
  private static final int SET_BYTES = WAYS * DIGEST_BYTES;

  /// The digests of each set, the newest first. A set is allocated when it is first needed.
  private final byte[] @Nullable [] sets;

  /// @param capacity the maximum number of keys. Since the sets fill unevenly, one key in a
  ///   thousand is evicted before a quarter as many have followed it.
  public DigestCache(int capacity) {
    sets = new byte[Math.ceilDiv(capacity, WAYS)][];
  }

  /// Returns the digest of a key, which consists of the bytes before the buffer's position.
  public static byte[] digest(ByteBuffer key) {
    MessageDigest sha256 = Digests.newSha256();
    sha256.update(key.flip());
    return sha256.digest();
  }

  public synchronized boolean contains(byte[] digest) {
    byte[] set = sets[indexOf(digest)];
    for (int at = 0; set != null && at < SET_BYTES; at += DIGEST_BYTES) {
      if (Arrays.equals(set, at, at + DIGEST_BYTES, digest, 0, DIGEST_BYTES)) {
        return true;
      }
    }
    return false;
  }

  /// Adds a digest, and returns whether it was absent.
  public synchronized boolean add(byte[] digest) {
    if (contains(digest)) {
      return false;
    }
    int index = indexOf(digest);
    byte[] set = sets[index];
    if (set == null) {
      set = new byte[SET_BYTES];
      sets[index] = set;
    }
    System.arraycopy(set, 0, set, DIGEST_BYTES, SET_BYTES - DIGEST_BYTES);
    System.arraycopy(digest, 0, set, 0, DIGEST_BYTES);
    return true;
  }

  private int indexOf(byte[] digest) {
    return Integer.remainderUnsigned(ByteBuffer.wrap(digest).getInt(), sets.length);
  }
}
