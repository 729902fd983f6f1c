package dev.parley.crypto;

import dev.parley.base.Stable;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.protocol.Address;
import dev.parley.protocol.Signature;
import java.security.SecureRandom;

/// A user's private key.
@Stable
public final class SigningKey {

  private final Secp256k1 curve;
  private final byte[] privateKey;
  private final Address address;

  private SigningKey(Secp256k1 curve, byte[] privateKey) {
    this.curve = curve;
    this.privateKey = privateKey;
    this.address = Signatures.address(curve.publicPoint(privateKey));
  }

  /// Returns the key with these 32 bytes.
  ///
  /// @throws UnusableKeyException if they are not a number from 1 to the order of the curve
  public static SigningKey of(byte[] privateKey) {
    try {
      return new SigningKey(Secp256k1.load(), privateKey.clone());
    } catch (IllegalArgumentException _) {
      throw new UnusableKeyException(
          "a private key is 32 bytes, above zero and below the curve's order");
    }
  }

  public static SigningKey random(SecureRandom random) {
    return new SigningKey(Secp256k1.load(), PrivateKeyGenerator.random(random));
  }

  public static SigningKey random() {
    return random(new SecureRandom());
  }

  public Address address() {
    return address;
  }

  /// Signs a text deterministically.
  ///
  /// @param version 1 for a plain signature, 2 for Ethereum's `personal_sign`
  public Signature sign(int version, byte[] text) {
    return Signature.of(curve.signRecoverable(TextDigest.of(version, text), privateKey));
  }

  /// Returns a copy of the 32 secret bytes.
  public byte[] privateKey() {
    return privateKey.clone();
  }

  /// Shows only the address, to keep the private key out of logs.
  @Override
  public String toString() {
    return "SigningKey[" + address + "]";
  }
}
