package dev.parley.compat.direct;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.StringJoiner;

/// The safety code: 40 digits that two people compare to rule out a man in the middle. An attacker
/// could try keys for both sides until the codes agree (birthday attack); with 132 bits that takes
/// about 2^66 tries.
final class SafetyCode {

  private static final String LABEL = "parley direct 1 safety code";
  private static final int GROUPS = 8;
  private static final long GROUP_SIZE = 100_000;

  private SafetyCode() {}

  static String of(NaclBox box, byte[] one, byte[] other) {
    boolean ordered = Arrays.compareUnsigned(one, other) <= 0;
    ByteBuffer code =
        ByteBuffer.wrap(box.derive(LABEL, ordered ? one : other, ordered ? other : one));
    StringJoiner groups = new StringJoiner(" ");
    for (int i = 0; i < GROUPS; i++) {
      groups.add(
          String.format(Locale.ROOT, "%05d", Integer.toUnsignedLong(code.getInt()) % GROUP_SIZE));
    }
    return groups.toString();
  }
}
