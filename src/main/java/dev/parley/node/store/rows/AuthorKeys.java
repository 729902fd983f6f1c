package dev.parley.node.store.rows;

import dev.parley.protocol.Address;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// The keys of [Column#AUTHORS]. An author who stores nothing has no rows.
///
/// ```
/// 00                       bytes[8] of all authors
/// 01 author[20]            bytes[8] of this author
/// 02 ~class[1] author[20]  nothing: the authors by their size class, the largest first
/// ```
public final class AuthorKeys {

  static final byte[] TOTAL = {0};
  static final byte BYTES = 1;
  static final byte RANK = 2;

  private AuthorKeys() {}

  public static byte[] bytes(Address author) {
    return ByteBuffer.allocate(1 + Address.LENGTH).put(BYTES).put(author.view()).array();
  }

  static byte[] rank(Address author, long bytes) {
    return ByteBuffer.allocate(2 + Address.LENGTH)
        .put(RANK)
        .put((byte) ~sizeClass(bytes))
        .put(author.view())
        .array();
  }

  /// Returns a logarithmic size class, with four per doubling. An author's rank row moves only when
  /// the class changes, which is rare.
  static int sizeClass(long bytes) {
    int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(bytes) - 3);
    return 4 * shift + (int) (bytes >> shift);
  }

  static Address authorOf(byte[] key) {
    return Keys.address(key, key.length - Address.LENGTH);
  }

  static byte[] value(long bytes) {
    return ByteBuffer.allocate(Long.BYTES).putLong(bytes).array();
  }

  /// The bytes in a row's value; 0 if there is no row.
  static long bytesOf(byte @Nullable [] value) {
    return value == null ? 0 : Keys.longAt(value, 0);
  }
}
