package dev.parley.client.e2ee;

import dev.parley.client.cipher.Hkdf;
import dev.parley.protocol.Address;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.StringJoiner;

/// The number that two people compare to rule out a man-in-the-middle attack. It derives from their
/// addresses, whose keys sign all their other keys, so it never changes.
public final class SafetyNumber {

  private static final int GROUPS = 6;
  private static final int GROUP_BYTES = 5;
  private static final int FIVE_DIGITS = 100_000;

  private SafetyNumber() {}

  /// Computes the safety number: 30 digits per address, in groups of five, regardless of argument
  /// order.
  public static String of(Address... people) {
    Address[] sorted = people.clone();
    Arrays.sort(sorted);
    StringJoiner digits = new StringJoiner(" ");
    for (Address person : sorted) {
      byte[] hash = Hkdf.derive(null, person.view(), "safety", GROUPS * GROUP_BYTES);
      for (int i = 0; i < hash.length; i += GROUP_BYTES) {
        byte[] number = new byte[Long.BYTES];
        System.arraycopy(hash, i, number, Long.BYTES - GROUP_BYTES, GROUP_BYTES);
        digits.add(
            String.format(Locale.ROOT, "%05d", ByteBuffer.wrap(number).getLong() % FIVE_DIGITS));
      }
    }
    return digits.toString();
  }
}
