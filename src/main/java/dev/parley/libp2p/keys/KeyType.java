package dev.parley.libp2p.keys;

import dev.parley.base.MalformedException;

/// The kinds of keys that peers have; the number is the one on the wire. Hosts here have keys of
/// Ed25519 or secp256k1, and verify the others.
public enum KeyType {
  /// An RSA key of 2048 to 8192 bits, as a DER SubjectPublicKeyInfo.
  RSA(0, 290, 1_100),
  ED25519(1, 32, 32),
  SECP256K1(2, 33, 33),
  /// An ECDSA key on P-256, P-384 or P-521, as a DER SubjectPublicKeyInfo.
  ECDSA(3, 59, 158);

  /// The longest public key in libp2p's protobuf form.
  public static final int MAX_PUBLIC_LENGTH = RSA.longest + 8;

  private final int code;
  private final int shortest;
  private final int longest;

  KeyType(int code, int shortest, int longest) {
    this.code = code;
    this.shortest = shortest;
    this.longest = longest;
  }

  public int code() {
    return code;
  }

  /// Whether this is a valid length for a public key of this kind.
  boolean isLength(int publicLength) {
    return publicLength >= shortest && publicLength <= longest;
  }

  static KeyType of(long code) {
    for (KeyType type : values()) {
      if (type.code == code) {
        return type;
      }
    }
    throw new MalformedException("keys of type " + code + " are not supported");
  }
}
