package dev.parley.client.e2ee;

import dev.parley.base.MalformedException;
import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.cipher.OneTimeCipher;
import dev.parley.protocol.Bytes;
import java.util.Optional;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.crypto.hpke.HPKEContextWithEncapsulation;

/// Encrypts to a public key: HPKE (RFC 9180) with X-Wing, HKDF-SHA256 and ChaCha20-Poly1305.
final class Box {

  private static final int ENCAPSULATION_BYTES = 1_120;
  private static final byte[] NO_AAD = new byte[0];

  private Box() {}

  /// Derives the key pair from a 32-byte private key.
  static AsymmetricCipherKeyPair keyPair(byte[] privateKey) {
    return hpke().deserializePrivateKey(privateKey, null);
  }

  static Bytes publicKey(AsymmetricCipherKeyPair pair) {
    return Bytes.of(hpke().serializePublicKey(pair.getPublic()));
  }

  /// Encrypts to a public key; empty if HPKE rejects that key.
  static Optional<Bytes> seal(Bytes publicKey, Bytes info, byte[] text) {
    try {
      HPKE hpke = hpke();
      HPKEContextWithEncapsulation context =
          hpke.setupBaseS(hpke.deserializePublicKey(publicKey.view()), info.view());
      return Optional.of(
          new ByteWriter()
              .bytes(context.getEncapsulation())
              .bytes(context.seal(NO_AAD, text))
              .toBytes());
    } catch (InvalidCipherTextException
        | IllegalArgumentException
        | IllegalStateException refused) {
      return Optional.empty();
    }
  }

  /// Decrypts a box; throws [MalformedException] unless it was encrypted for this key and HPKE
  /// info.
  static Bytes open(AsymmetricCipherKeyPair own, Bytes info, Bytes box) {
    ByteReader in = new ByteReader(box);
    byte[] encapsulation = in.bytes(ENCAPSULATION_BYTES).view();
    in.require(OneTimeCipher.TAG_BYTES);
    try {
      return Bytes.of(
          hpke().setupBaseR(encapsulation, own, info.view()).open(NO_AAD, in.rest().view()));
    } catch (InvalidCipherTextException
        | IllegalArgumentException
        | IllegalStateException refused) {
      throw new MalformedException("box", "was changed, or is for another key");
    }
  }

  static HPKE hpke() {
    return hpke(HPKE.kem_X_WING);
  }

  /// Another exception than Bouncy Castle's, which callers would take for a rejected key.
  static HPKE hpke(short kem) {
    try {
      return new HPKE(HPKE.mode_base, kem, HPKE.kdf_HKDF_SHA256, HPKE.aead_CHACHA20_POLY1305);
    } catch (IllegalArgumentException e) {
      throw new UnsupportedOperationException(
          "this application's Bouncy Castle lacks X-Wing, which Parley needs for encryption: set the version of org.bouncycastle:bcprov-jdk18on to 1.87 or newer",
          e);
    }
  }
}
