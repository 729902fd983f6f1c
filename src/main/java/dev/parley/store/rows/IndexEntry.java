package dev.parley.store.rows;

import dev.parley.base.Malformed;
import java.nio.ByteBuffer;

/**
 * A value of the {@code seen_*} columns, the index of records by id or key: location, timestamp and
 * fingerprint of a record.
 *
 * @param place the record's key in its own column, or the beginning of that key
 */
public record IndexEntry(byte[] place, long hlc, long fingerprint) {

  private static final int TAIL = 16;

  public static IndexEntry of(byte[] value) {
    int length = value.length - TAIL;
    if (length < 0) {
      throw new Malformed("seen", "must be at least %d bytes".formatted(TAIL));
    }
    return new IndexEntry(
        Keys.slice(value, 0, length), Keys.longAt(value, length), Keys.longAt(value, length + 8));
  }

  public byte[] encode() {
    return ByteBuffer.allocate(place.length + TAIL)
        .put(place)
        .putLong(hlc)
        .putLong(fingerprint)
        .array();
  }

  /** The fingerprint alone, without copying the rest. */
  static long fingerprint(byte[] value) {
    return Keys.longAt(value, value.length - 8);
  }
}
