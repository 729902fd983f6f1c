package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.client.cipher.Hkdf;
import dev.parley.client.cipher.OneTimeCipher;
import dev.parley.crypto.KeyDerivation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The key of an archive, which derives from its passphrase. */
public final class ArchiveKey {

  public static final int CHECK_BYTES = 16;
  public static final int TAG_BYTES = OneTimeCipher.TAG_BYTES;
  private static final int KEY_BYTES = 32;

  private final byte[] derived;

  public ArchiveKey(char[] passphrase, KeyDerivation derivation) {
    byte[] stretched = derivation.derive(new String(passphrase).getBytes(StandardCharsets.UTF_8));
    derived = Hkdf.derive(null, stretched, "archive", KEY_BYTES + CHECK_BYTES);
  }

  /** The bytes in the header that tell a wrong passphrase from a damaged file. */
  public byte[] check() {
    return Arrays.copyOfRange(derived, KEY_BYTES, derived.length);
  }

  public byte[] seal(long index, boolean isLast, byte[] content) {
    return OneTimeCipher.seal(withNonce(index, isLast), new byte[0], content);
  }

  /** Throws {@link Malformed} unless this chunk was sealed for this place. */
  public byte[] open(long index, boolean isLast, byte[] chunk) {
    try {
      return OneTimeCipher.open(withNonce(index, isLast), new byte[0], chunk);
    } catch (Malformed e) {
      throw new Malformed("it was changed or cut off");
    }
  }

  private byte[] withNonce(long index, boolean isLast) {
    return ByteBuffer.allocate(OneTimeCipher.KEY_BYTES)
        .put(derived, 0, KEY_BYTES)
        .put(new byte[3])
        .putLong(index)
        .put((byte) (isLast ? 1 : 0))
        .array();
  }
}
