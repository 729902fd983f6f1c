package dev.parley.base;

import java.util.Random;
import org.bouncycastle.crypto.params.KeyParameter;

/// SipHash-2-4 (Aumasson and Bernstein): a short hash for which nobody without the key can find
/// collisions. It gives Bouncy Castle's implementation a fixed key, and is immutable.
public final class SipHash {

  public static final int KEY_LENGTH = 16;

  private final KeyParameter key;

  public SipHash(byte[] key) {
    if (key.length != KEY_LENGTH) {
      throw new IllegalArgumentException("a key has " + KEY_LENGTH + " bytes");
    }
    this.key = new KeyParameter(key);
  }

  public static SipHash withRandomKey(Random random) {
    byte[] key = new byte[KEY_LENGTH];
    random.nextBytes(key);
    return new SipHash(key);
  }

  public long hash(byte[] message) {
    return hash(message, 0, message.length);
  }

  public long hash(byte[] message, int offset, int length) {
    var mac = new org.bouncycastle.crypto.macs.SipHash();
    mac.init(key);
    mac.update(message, offset, length);
    return mac.doFinal();
  }
}
