package dev.parley.protocol.sync;

import dev.parley.protocol.Hash;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A range of positions. The position of a record is `hlc[8] key[32]`, read as one unsigned number,
/// so the records of a domain are ordered by time and then by key.
///
/// @param from the first position
/// @param to the end, which is exclusive
public record Range(BigInteger from, BigInteger to) {

  public static final int POSITION_LENGTH = Long.BYTES + Hash.LENGTH;

  /// Every position that a record can have, since a timestamp is never negative.
  public static final Range ALL =
      new Range(BigInteger.ZERO, BigInteger.ONE.shiftLeft(POSITION_LENGTH * Byte.SIZE - 1));

  /// A range is split by one hexadecimal digit.
  private static final int DIGIT_BITS = 4;

  /// The maximum number of parts of [#split].
  public static final int PARTS = 1 << DIGIT_BITS;

  /// The bits of a position after its milliseconds: the counter of the timestamp, and the key.
  private static final int BITS_AFTER_MS = Short.SIZE + Hash.LENGTH * Byte.SIZE;

  /// The positions from one time until before another one. Any two times are allowed.
  public static Range ofMs(long fromMs, long toMs) {
    return new Range(firstAt(fromMs), firstAt(toMs)).intersect(ALL);
  }

  private static BigInteger firstAt(long ms) {
    return BigInteger.valueOf(ms).shiftLeft(BITS_AFTER_MS).min(ALL.to);
  }

  public static BigInteger position(long hlc, byte[] key) {
    return new BigInteger(1, ByteBuffer.allocate(POSITION_LENGTH).putLong(hlc).put(key).array());
  }

  /// The 40 bytes of a position.
  public static byte[] bytes(BigInteger position) {
    byte[] shortest = position.toByteArray();
    byte[] bytes = new byte[POSITION_LENGTH];
    int length = Math.min(shortest.length, POSITION_LENGTH);
    System.arraycopy(shortest, shortest.length - length, bytes, POSITION_LENGTH - length, length);
    return bytes;
  }

  /// The bytes of a bound without the zeros at their end, as nodes send them.
  public static byte[] encodeBound(BigInteger bound) {
    int zeros = bound.signum() == 0 ? POSITION_LENGTH : bound.getLowestSetBit() / Byte.SIZE;
    return Arrays.copyOf(bytes(bound), POSITION_LENGTH - zeros);
  }

  /// Reads a bound of at most 40 bytes.
  public static BigInteger decodeBound(byte[] encoded) {
    return new BigInteger(1, Arrays.copyOf(encoded, POSITION_LENGTH));
  }

  public boolean isEmpty() {
    return from.compareTo(to) >= 0;
  }

  public boolean contains(BigInteger position) {
    return from.compareTo(position) <= 0 && position.compareTo(to) < 0;
  }

  /// Returns the range's duration in whole milliseconds.
  public long millis() {
    return to.subtract(from).shiftRight(BITS_AFTER_MS).longValue();
  }

  /// The positions that are in both ranges, which may be none.
  public Range intersect(Range other) {
    BigInteger start = from.max(other.from);
    return new Range(start, to.min(other.to).max(start));
  }

  /// Returns the part of this range after a position.
  public Range after(BigInteger position) {
    return intersect(new Range(position.add(BigInteger.ONE), to));
  }

  /// Splits the range at the first hexadecimal digit in which its positions differ: into 2 to 16
  /// parts, in ascending order. A range of one position is its only part.
  public List<Range> split() {
    int bits = partBits();
    BigInteger step = BigInteger.ONE.shiftLeft(bits);
    List<Range> parts = new ArrayList<>(PARTS);
    BigInteger start = from;
    BigInteger end = from.shiftRight(bits).shiftLeft(bits);
    while (start.compareTo(to) < 0) {
      end = end.add(step);
      parts.add(new Range(start, end.min(to)));
      start = end;
    }
    return parts;
  }

  /// Returns the enclosing block: all positions with this range's common hexadecimal prefix. A
  /// block has 16 equal parts, each of which is a block.
  public Range block() {
    int bits = partBits() + DIGIT_BITS;
    BigInteger start = from.shiftRight(bits).shiftLeft(bits);
    return new Range(start, start.add(BigInteger.ONE.shiftLeft(bits)));
  }

  /// Which part of this block, 0 to 15, contains a position.
  public int indexOf(BigInteger position) {
    return position.shiftRight(partBits()).intValue() & PARTS - 1;
  }

  /// The number of bits after the first digit in which the positions differ.
  public int partBits() {
    int differing = from.xor(to.subtract(BigInteger.ONE)).bitLength();
    return Math.max(0, differing - 1) / DIGIT_BITS * DIGIT_BITS;
  }

  /// The part of this range from a time on, which may be empty.
  public Range since(long ms) {
    return intersect(new Range(ofMs(ms, ms).from(), ALL.to()));
  }
}
