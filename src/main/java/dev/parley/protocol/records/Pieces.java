package dev.parley.protocol.records;

import java.util.Objects;

/// How a file is cut into pieces. A `size` is the sum of the lengths of all pieces.
public final class Pieces {
  /// The length of each piece but the last.
  public static final int PIECE_BYTES = 256 * 1024;

  public static final int MAX_PIECES = 8_192;
  public static final long MAX_SIZE = (long) PIECE_BYTES * MAX_PIECES;

  /// The size of the authentication tag that encryption adds to each piece.
  public static final int TAG_BYTES = 16;

  /// The plaintext bytes in a full piece.
  public static final int SLICE_BYTES = PIECE_BYTES - TAG_BYTES;

  /// The last slice is filled with zeros to a multiple of this.
  public static final int PADDING_BYTES = 1_024;

  /// The minimum quota charge for a file. Each file uses an inode, and ext4 has one per 16 KiB.
  public static final int MIN_CHARGED_BYTES = 16 * 1024;

  private Pieces() {}

  /// Returns the bytes that a file is charged against quotas; 0 for a withdrawal.
  public static long charged(long size) {
    return size == 0 ? 0 : Math.max(MIN_CHARGED_BYTES, size);
  }

  /// The number of pieces, for a size of at most [#MAX_SIZE].
  public static int count(long size) {
    return Math.toIntExact((size + PIECE_BYTES - 1) / PIECE_BYTES);
  }

  /// The length of a piece, which must exist.
  public static int length(long size, int index) {
    Objects.checkIndex(index, count(size));
    return (int) Math.min(PIECE_BYTES, size - (long) index * PIECE_BYTES);
  }

  /// The size of a file that has this length before it is padded and encrypted.
  public static long sizeFor(long plainLength) {
    long full = plainLength / SLICE_BYTES * PIECE_BYTES;
    long rest = plainLength % SLICE_BYTES;
    long padded = (rest + PADDING_BYTES - 1) / PADDING_BYTES * PADDING_BYTES;
    return rest == 0 ? full : full + Math.min(padded, SLICE_BYTES) + TAG_BYTES;
  }
}
