package dev.parley.node.sync.sketch;

import dev.parley.base.MalformedException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/// Consecutive coded symbols. Each has the XOR of the elements that it contains, the XOR of their
/// checksums, and their count.
public final class Symbols {

  /// The maximum number of symbols per message: about a megabyte.
  public static final int MAX = 65_536;

  private static final int FIXED_BYTES = 12;

  /// The maximum size of a symbol's count, a 32-bit varint.
  private static final int MAX_COUNT_BYTES = 5;

  /// The longest encoding of one symbol.
  public static final int MAX_BYTES = FIXED_BYTES + MAX_COUNT_BYTES;

  final long[] sums;
  final int[] checks;
  final int[] counts;

  public Symbols(int size) {
    sums = new long[size];
    checks = new int[size];
    counts = new int[size];
  }

  public int size() {
    return sums.length;
  }

  /// Adds an element to a symbol or removes it.
  ///
  /// @param sign 1 to add, -1 to remove
  public void add(int index, long element, int check, int sign) {
    sums[index] ^= element;
    checks[index] ^= check;
    counts[index] += sign;
  }

  boolean isZero(int index) {
    return sums[index] == 0 && checks[index] == 0 && counts[index] == 0;
  }

  /// Whether a symbol contains exactly one element, of either side.
  boolean isPure(int index) {
    return Math.abs(counts[index]) == 1 && checks[index] == check(sums[index]);
  }

  /// Returns a non-linear checksum, which distinguishes one element from the XOR of several.
  static int check(long element) {
    long mixed = element * 0x9e3779b97f4a7c15L;
    mixed = (mixed ^ mixed >>> 32) * 0xd6e8feb86659fd93L;
    return (int) (mixed >>> 32);
  }

  /// `sum[8] check[4] varint(count)` of each symbol, big-endian.
  public byte[] encode() {
    ByteArrayOutputStream out = new ByteArrayOutputStream(size() * (FIXED_BYTES + 1));
    ByteBuffer fixed = ByteBuffer.allocate(FIXED_BYTES);
    for (int i = 0; i < size(); i++) {
      out.writeBytes(fixed.clear().putLong(sums[i]).putInt(checks[i]).array());
      int count = counts[i];
      while ((count & ~0x7f) != 0) {
        out.write(count & 0x7f | 0x80);
        count >>>= 7;
      }
      out.write(count);
    }
    return out.toByteArray();
  }

  /// Decodes exactly `size` symbols.
  public static Symbols decode(byte[] encoded, int size) {
    if (encoded.length < (long) size * (FIXED_BYTES + 1)) {
      throw new MalformedException("symbols", "must be " + size);
    }
    Symbols symbols = new Symbols(size);
    ByteBuffer in = ByteBuffer.wrap(encoded);
    for (int i = 0; i < size; i++) {
      if (in.remaining() <= FIXED_BYTES) {
        throw new MalformedException("symbols", "must be " + size);
      }
      symbols.sums[i] = in.getLong();
      symbols.checks[i] = in.getInt();
      symbols.counts[i] = readCount(in);
    }
    if (in.hasRemaining()) {
      throw new MalformedException("symbols", "must be " + size);
    }
    return symbols;
  }

  private static int readCount(ByteBuffer in) {
    long value = 0;
    for (int i = 0; i < MAX_COUNT_BYTES && in.hasRemaining(); i++) {
      byte next = in.get();
      value |= (long) (next & 0x7f) << (7 * i);
      if (next >= 0) {
        if (value > Integer.MAX_VALUE) {
          break;
        }
        return (int) value;
      }
    }
    throw new MalformedException("symbols", "has a count that is not a number");
  }
}
