package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.client.cipher.Hkdf;
import dev.parley.client.cipher.OneTimeCipher;
import dev.parley.crypto.SharedRandom;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The key for a device's local storage. It derives from the user's signing key, so that one
 * passphrase unlocks everything.
 */
public final class StorageKey {

  /** The number of bytes that encryption adds. */
  public static final int OVERHEAD = 12 + OneTimeCipher.TAG_BYTES;

  private static final int KEY_BYTES = 32;

  private final byte[] key;

  private StorageKey(byte[] key) {
    this.key = key;
  }

  public static StorageKey of(SigningKey user) {
    return new StorageKey(Hkdf.derive(null, user.privateKey(), "storage", KEY_BYTES));
  }

  /** Derives an independent key for one purpose or file. */
  public StorageKey derive(Bytes purpose) {
    return new StorageKey(Hkdf.derive(null, key, "derived", KEY_BYTES, purpose));
  }

  /** A hash that nobody can compute without the key. */
  public int hash(Bytes value) {
    return ByteBuffer.wrap(Hkdf.derive(null, key, "hash", Integer.BYTES, value)).getInt();
  }

  /**
   * Encrypts.
   *
   * @param context must be the same to open it
   */
  public byte[] seal(byte[] context, byte[] content) {
    byte[] nonce = new byte[OVERHEAD - OneTimeCipher.TAG_BYTES];
    SharedRandom.INSTANCE.nextBytes(nonce);
    byte[] box = OneTimeCipher.seal(withNonce(nonce), context, content);
    return ByteBuffer.allocate(nonce.length + box.length).put(nonce).put(box).array();
  }

  /** Decrypts; throws {@link Malformed} if anything differs from what was sealed. */
  public byte[] open(byte[] context, byte[] sealed) {
    if (sealed.length < OVERHEAD) {
      throw new Malformed("box", "is too short");
    }
    int nonce = OVERHEAD - OneTimeCipher.TAG_BYTES;
    return OneTimeCipher.open(
        withNonce(Arrays.copyOf(sealed, nonce)),
        context,
        Arrays.copyOfRange(sealed, nonce, sealed.length));
  }

  private byte[] withNonce(byte[] nonce) {
    return ByteBuffer.allocate(KEY_BYTES + nonce.length).put(key).put(nonce).array();
  }
}
