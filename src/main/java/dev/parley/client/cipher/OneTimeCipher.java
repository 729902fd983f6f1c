package dev.parley.client.cipher;

import dev.parley.base.MalformedException;
import java.util.Arrays;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.modes.ChaCha20Poly1305;
import org.bouncycastle.crypto.params.AEADParameters;
import org.bouncycastle.crypto.params.KeyParameter;

/// ChaCha20-Poly1305 (RFC 8439) under a key and nonce that are derived together for one use.
public final class OneTimeCipher {

  /// The length of the key followed by the nonce.
  public static final int KEY_BYTES = 32 + 12;

  public static final int TAG_BYTES = 16;

  private OneTimeCipher() {}

  /// Encrypts and authenticates a plaintext.
  ///
  /// @param header the associated data, which is authenticated but not part of the result
  public static byte[] seal(byte[] key, byte[] header, byte[] text) {
    try {
      return process(true, key, header, text);
    } catch (InvalidCipherTextException e) {
      throw new IllegalStateException("only decryption can fail", e);
    }
  }

  /// Decrypts a ciphertext; throws [MalformedException] if authentication fails.
  public static byte[] open(byte[] key, byte[] header, byte[] sealed) {
    if (sealed.length < TAG_BYTES) {
      throw new MalformedException("box", "is too short");
    }
    try {
      return process(false, key, header, sealed);
    } catch (InvalidCipherTextException _) {
      throw new MalformedException("box", "was changed, or belongs to another chat or author");
    }
  }

  private static byte[] process(boolean seals, byte[] key, byte[] header, byte[] in)
      throws InvalidCipherTextException {
    ChaCha20Poly1305 cipher = new ChaCha20Poly1305();
    byte[] nonce = Arrays.copyOfRange(key, 32, KEY_BYTES);
    cipher.init(
        seals, new AEADParameters(new KeyParameter(key, 0, 32), 8 * TAG_BYTES, nonce, header));
    byte[] out = new byte[cipher.getOutputSize(in.length)];
    int written = cipher.processBytes(in, 0, in.length, out, 0);
    cipher.doFinal(out, written);
    return out;
  }
}
