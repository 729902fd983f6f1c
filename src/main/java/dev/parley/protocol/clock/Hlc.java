package dev.parley.protocol.clock;

import dev.parley.base.MalformedException;

/// A hybrid logical timestamp in a `long`: 48 bits of milliseconds since the epoch, then 16 bits of
/// a counter. Always positive, so that signed comparison orders it.
public final class Hlc {

  public static final int MAX_LOGICAL = 0xffff;

  public static final long HOUR_MS = 3_600_000;

  /// One UTC day. Leap seconds aren't counted.
  public static final long DAY_MS = 86_400_000;

  public static final long MAX_PHYSICAL_MS = (1L << 47) - 1;

  private Hlc() {}

  public static long of(long physicalMs, int logical) {
    if (physicalMs < 0 || physicalMs > MAX_PHYSICAL_MS) {
      throw new MalformedException("hlc", "is out of range");
    }
    return physicalMs << 16 | logical & MAX_LOGICAL;
  }

  public static long physicalMs(long hlc) {
    return hlc >>> 16;
  }

  /// Reads the decimal string that JSON uses, since a JSON number would lose bits.
  public static long parse(String text, String field) {
    if (text.isEmpty() || text.length() > 19 || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
      throw new MalformedException(field, "must be a decimal string");
    }
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw new MalformedException(field, "is out of range");
    }
  }
}
