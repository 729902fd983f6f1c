package dev.parley.libp2p.keys;

import dev.parley.base.MalformedException;

/// Signatures as libp2p makes them, for each type of key.
public final class PeerSignatures {

  private PeerSignatures() {}

  /// Derives the public key from a secret of 32 bytes.
  public static byte[] publicKey(KeyType type, byte[] secret) {
    return switch (type) {
      case ED25519 -> Ed25519.publicKey(secret);
      case SECP256K1 -> DerEcdsa.FASTEST.publicKey(secret);
      case RSA, ECDSA ->
          throw new MalformedException("hosts here have no private keys of type " + type);
    };
  }

  /// Signs a message. It takes the public key too, which Ed25519 would otherwise compute again.
  public static byte[] sign(KeyType type, byte[] secret, byte[] key, byte[] message) {
    return type == KeyType.ED25519
        ? Ed25519.sign(secret, key, message)
        : DerEcdsa.FASTEST.sign(secret, message);
  }

  /// Verifies a signature; false also if it is malformed.
  public static boolean verify(KeyType type, byte[] key, byte[] message, byte[] signature) {
    return switch (type) {
      case ED25519 -> Ed25519.verify(key, message, signature);
      case SECP256K1 -> DerEcdsa.FASTEST.verify(key, message, signature);
      case RSA -> DerKeys.verifyRsa(key, message, signature);
      case ECDSA -> DerKeys.verifyEcdsa(key, message, signature);
    };
  }
}
