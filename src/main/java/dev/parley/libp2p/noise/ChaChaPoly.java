package dev.parley.libp2p.noise;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// ChaCha20-Poly1305 with Noise's nonces (section 12.3 of its specification). All connections of an
/// event loop share one instance, so an idle connection holds no cipher.
final class ChaChaPoly {

  static final int KEY_LENGTH = 32;
  static final int TAG_LENGTH = 16;

  private static final int NONCE_LENGTH = 12;
  private static final int COUNTER_AT = 4;

  /// The expected ciphertext of the native library's known-answer test.
  private static final String CHECK = "53108c76519f197106cf6ec4772eca1eb6";

  private static final boolean NATIVE = NativeProvider.INSTANCE != null && isRight();

  private final Cipher sealing;
  private final Cipher opening;
  private final ByteBuffer nonce = ByteBuffer.allocate(NONCE_LENGTH).order(ByteOrder.LITTLE_ENDIAN);

  private ChaChaPoly(Cipher sealing, Cipher opening) {
    this.sealing = sealing;
    this.opening = opening;
  }

  /// Returns the native cipher if it works on this machine, and the JDK's otherwise.
  static ChaChaPoly fastest() {
    return NATIVE ? ofBoringSsl(requireNonNull(NativeProvider.INSTANCE)) : ofJava();
  }

  /// Creates the cipher from BoringSSL, which encrypts 64 KiB in 30 µs.
  static ChaChaPoly ofBoringSsl(Provider provider) {
    try {
      String name = "ChaCha20/Poly1305/NoPadding";
      return new ChaChaPoly(Cipher.getInstance(name, provider), Cipher.getInstance(name, provider));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Conscrypt has ChaCha20-Poly1305", e);
    }
  }

  /// Creates the cipher from the JDK; the portable fallback.
  static ChaChaPoly ofJava() {
    try {
      String name = "ChaCha20-Poly1305";
      return new ChaChaPoly(Cipher.getInstance(name), Cipher.getInstance(name));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has ChaCha20-Poly1305", e);
    }
  }

  /// Runs a known-answer test on the native library.
  private static boolean isRight() {
    try {
      byte[] sealed = new byte[1 + TAG_LENGTH];
      SecretKey key = key(new byte[KEY_LENGTH], 0);
      ofBoringSsl(requireNonNull(NativeProvider.INSTANCE)).seal(key, 1, new byte[1], sealed, 0, 1);
      return HexFormat.of().formatHex(sealed).equals(CHECK);
    } catch (RuntimeException | LinkageError _) {
      return false;
    }
  }

  static SecretKey key(byte[] source, int from) {
    return new SecretKeySpec(source, from, KEY_LENGTH, "ChaCha20");
  }

  /// Encrypts bytes in place and appends the tag.
  void seal(SecretKey key, long counter, byte[] associated, byte[] bytes, int from, int count) {
    try {
      sealing.init(Cipher.ENCRYPT_MODE, key, nonce(counter));
      if (associated.length > 0) {
        sealing.updateAAD(associated);
      }
      sealing.doFinal(bytes, from, count, bytes, from);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("sealing cannot fail", e);
    }
  }

  /// Decrypts bytes in place and removes the tag.
  void open(SecretKey key, long counter, byte[] associated, byte[] bytes, int from, int count) {
    if (count < TAG_LENGTH) {
      throw new MalformedException("an encrypted message is shorter than its tag");
    }
    try {
      opening.init(Cipher.DECRYPT_MODE, key, nonce(counter));
      if (associated.length > 0) {
        opening.updateAAD(associated);
      }
      opening.doFinal(bytes, from, count, bytes, from);
    } catch (GeneralSecurityException _) {
      throw new MalformedException("an encrypted message was changed or has the wrong key");
    }
  }

  private IvParameterSpec nonce(long counter) {
    nonce.putLong(COUNTER_AT, counter);
    return new IvParameterSpec(nonce.array());
  }
}
