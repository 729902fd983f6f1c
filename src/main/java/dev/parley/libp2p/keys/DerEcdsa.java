package dev.parley.libp2p.keys;

import dev.parley.base.Digests;
import dev.parley.base.MalformedException;
import dev.parley.base.secp256k1.Secp256k1;

/// ECDSA over secp256k1 and SHA-256, with signatures in DER: s must be low in each.
final class DerEcdsa {

  static final DerEcdsa FASTEST = new DerEcdsa(Secp256k1.load());

  private static final int COMPRESSED_LENGTH = 33;

  private final Secp256k1 curve;

  DerEcdsa(Secp256k1 curve) {
    this.curve = curve;
  }

  byte[] publicKey(byte[] secret) {
    try {
      return curve.publicKey(secret);
    } catch (IllegalArgumentException _) {
      throw new MalformedException("a private key is a number from 1 to the order of the curve");
    }
  }

  byte[] sign(byte[] secret, byte[] message) {
    return DerSignature.write(curve.sign(Digests.sha256(message), secret));
  }

  boolean verify(byte[] key, byte[] message, byte[] signature) {
    byte[] compact = DerSignature.read(signature);
    boolean compressed = key.length == COMPRESSED_LENGTH && (key[0] == 2 || key[0] == 3);
    return compact != null && compressed && curve.verify(key, Digests.sha256(message), compact);
  }
}
