package dev.parley.protocol;

import dev.parley.base.MalformedException;
import dev.parley.base.Stable;

/// A user: the last 20 bytes of Keccak-256 over an uncompressed secp256k1 public key.
@Stable
public final class Address extends Bytes {

  public static final int LENGTH = 20;

  private Address(byte[] value) {
    super(value);
  }

  /// Wraps `value` without copying.
  public static Address of(byte[] value) {
    return new Address(exactly(LENGTH, value, "address"));
  }

  /// Parses `0x` and 40 hex digits of any case.
  public static Address parse(String text) {
    if (!text.startsWith("0x")) {
      throw new MalformedException("address", "must be 0x and 40 hex digits");
    }
    return new Address(parseHex(text, 2, LENGTH, "address"));
  }

  /// `0x` and 40 lowercase hex digits: the form that is signed.
  @Override
  public String toString() {
    return "0x" + toHex();
  }
}
