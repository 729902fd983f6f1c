package dev.parley.compat.demos.proof;

import dev.parley.protocol.Bytes;

/// An encrypted message on the wire.
///
/// @param cipherText the ML-KEM-768 encapsulation
/// @param encryptedData the nonce, the AES-256-GCM ciphertext and its tag
public record SealedMessage(Bytes cipherText, Bytes encryptedData) {

  /// The protocol's name for ML-KEM with AES-GCM.
  public static final String ALGORITHM = "ml-kem-aes";

  public static final int CIPHER_TEXT_BYTES = 1088;

  static final int NONCE_BYTES = 12;
  static final int TAG_BYTES = 16;
}
