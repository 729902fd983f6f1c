package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.protocol.Bytes;
import org.bouncycastle.math.ec.rfc7748.X25519;

/** The X25519 key pair to which others encrypt a user's messages, during one epoch. */
final class InboxKey {

  static final int BYTES = X25519.POINT_SIZE;

  private static final byte[] BASE_POINT = new byte[BYTES];

  static {
    BASE_POINT[0] = 9;
  }

  private final byte[] privateKey;
  private final Bytes publicKey;

  private InboxKey(byte[] privateKey, Bytes publicKey) {
    this.privateKey = privateKey;
    this.publicKey = publicKey;
  }

  static InboxKey of(byte[] privateKey) {
    byte[] publicKey = new byte[BYTES];
    // The library's base point method first builds a table, which costs more than a few keys.
    X25519.scalarMult(privateKey, 0, BASE_POINT, 0, publicKey, 0);
    return new InboxKey(privateKey, Bytes.of(publicKey));
  }

  Bytes publicKey() {
    return publicKey;
  }

  /**
   * Computes the X25519 shared secret with the owner of {@code other}.
   *
   * @throws Malformed if {@code other} has small order, so that anybody could compute the secret
   */
  byte[] agree(Bytes other) {
    byte[] common = new byte[BYTES];
    if (!X25519.calculateAgreement(privateKey, 0, other.view(), 0, common, 0)) {
      throw new Malformed("key", "has small order and is not safe to use");
    }
    return common;
  }

  /** Whether messages can be encrypted to a public key; false for a key of small order. */
  static boolean isUsable(Bytes publicKey) {
    return X25519.calculateAgreement(new byte[BYTES], 0, publicKey.view(), 0, new byte[BYTES], 0);
  }

  /** Shows only the public key, so that a log never contains the private one. */
  @Override
  public String toString() {
    return "InboxKey[" + publicKey + "]";
  }
}
