package dev.parley.libp2p.keys;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.bouncycastle.crypto.signers.StandardDSAEncoding;
import org.jspecify.annotations.Nullable;

/// Converts ECDSA signatures between DER and the compact form (r and s, 32 bytes each). Only the
/// canonical form is accepted (shortest encoding, numbers in range, low s), so all peers accept the
/// same signatures.
final class DerSignature {

  /// The order of the curve: r and s are below it.
  static final BigInteger ORDER =
      new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);

  static final BigInteger HALF_ORDER = ORDER.shiftRight(1);

  private static final int NUMBER_LENGTH = 32;

  /// The maximum length of a DER signature, two integers of up to 33 bytes, which bounds the ASN.1
  /// parser's work.
  private static final int MAX_LENGTH = 2 + 2 * (2 + NUMBER_LENGTH + 1);

  private DerSignature() {}

  /// Returns the compact form; null if the signature isn't canonical.
  static byte @Nullable [] read(byte[] der) {
    if (der.length > MAX_LENGTH) {
      return null;
    }
    BigInteger[] numbers;
    try {
      numbers = StandardDSAEncoding.INSTANCE.decode(ORDER, der);
    } catch (IOException | RuntimeException malformed) {
      // Catches unchecked exceptions too, by which the decoder reports other ASN.1 structures.
      return null;
    }
    BigInteger r = numbers[0];
    BigInteger s = numbers[1];
    boolean isCanonical = r.signum() > 0 && s.signum() > 0 && s.compareTo(HALF_ORDER) <= 0;
    return isCanonical ? PlainDSAEncoding.INSTANCE.encode(ORDER, r, s) : null;
  }

  static byte[] write(byte[] compact) {
    BigInteger r = new BigInteger(1, compact, 0, NUMBER_LENGTH);
    BigInteger s = new BigInteger(1, compact, NUMBER_LENGTH, NUMBER_LENGTH);
    try {
      return StandardDSAEncoding.INSTANCE.encode(null, r, s);
    } catch (IOException impossibleInMemory) {
      throw new UncheckedIOException(impossibleInMemory);
    }
  }
}
