package dev.parley.libp2p.keys;

import java.math.BigInteger;
import java.util.Arrays;

/**
 * Converts ECDSA signatures between DER and the compact form (r and s, 32 bytes each). Only the
 * canonical form is accepted (shortest encoding, numbers in range, low s), so all peers accept the
 * same signatures.
 */
final class DerSignature {

  /** The order of the curve: r and s are below it. */
  static final BigInteger ORDER =
      new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);

  static final BigInteger HALF_ORDER = ORDER.shiftRight(1);

  private static final int NUMBER_LENGTH = 32;

  private static final int SEQUENCE = 0x30;
  private static final int INTEGER = 0x02;

  /** Two numbers of at most 33 bytes, so no length needs a second byte. */
  private static final int MAX_LENGTH = 2 + 2 * (2 + NUMBER_LENGTH + 1);

  private DerSignature() {}

  /** Returns the compact form; null if the signature isn't canonical. */
  static byte[] read(byte[] der) {
    if (der.length < 2
        || der.length > MAX_LENGTH
        || der[0] != SEQUENCE
        || der[1] != der.length - 2) {
      return null;
    }
    byte[] compact = new byte[2 * NUMBER_LENGTH];
    int second = readNumber(der, 2, compact, 0);
    int end = second < 0 ? -1 : readNumber(der, second, compact, NUMBER_LENGTH);
    return end == der.length && isInRange(compact) ? compact : null;
  }

  /** Returns the end of the number; negative if its encoding isn't the shortest. */
  private static int readNumber(byte[] der, int at, byte[] compact, int to) {
    if (at + 2 > der.length || der[at] != INTEGER) {
      return -1;
    }
    int from = at + 2;
    int length = der[at + 1];
    if (length < 1 || length > der.length - from || der[from] < 0) {
      return -1;
    }
    boolean padded = length > 1 && der[from] == 0;
    if (padded && der[from + 1] >= 0) {
      return -1;
    }
    int digits = padded ? length - 1 : length;
    if (digits > NUMBER_LENGTH) {
      return -1;
    }
    System.arraycopy(der, from + length - digits, compact, to + NUMBER_LENGTH - digits, digits);
    return from + length;
  }

  private static boolean isInRange(byte[] compact) {
    BigInteger r = new BigInteger(1, compact, 0, NUMBER_LENGTH);
    BigInteger s = new BigInteger(1, compact, NUMBER_LENGTH, NUMBER_LENGTH);
    return r.signum() > 0
        && r.compareTo(ORDER) < 0
        && s.signum() > 0
        && s.compareTo(HALF_ORDER) <= 0;
  }

  static byte[] write(byte[] compact) {
    byte[] der = new byte[MAX_LENGTH];
    int end = writeNumber(der, 2, compact, 0);
    end = writeNumber(der, end, compact, NUMBER_LENGTH);
    der[0] = SEQUENCE;
    der[1] = (byte) (end - 2);
    return Arrays.copyOf(der, end);
  }

  private static int writeNumber(byte[] der, int at, byte[] compact, int from) {
    int last = from + NUMBER_LENGTH - 1;
    int first = from;
    while (first < last && compact[first] == 0) {
      first++;
    }
    int digits = last - first + 1;
    int padding = compact[first] < 0 ? 1 : 0;
    der[at] = INTEGER;
    der[at + 1] = (byte) (padding + digits);
    System.arraycopy(compact, first, der, at + 2 + padding, digits);
    return at + 2 + padding + digits;
  }
}
