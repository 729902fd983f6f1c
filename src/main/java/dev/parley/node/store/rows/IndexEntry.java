package dev.parley.node.store.rows;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.SignedRecord;
import java.nio.ByteBuffer;
import java.util.Locale;

/// A value of the `seen_*` columns, the index of records by id or key. It has all that is needed to
/// delete a record without reading it.
///
/// @param keyPrefix the record's key in its own column, or the beginning of that key
/// @param bytes what the record counts for its author: see [AuthorBytes#sizeOf]
public record IndexEntry(byte[] keyPrefix, Address author, int bytes, long hlc, long fingerprint) {

  private static final int TAIL = Address.LENGTH + Integer.BYTES + 2 * Long.BYTES;

  public static IndexEntry of(SignedRecord record, byte[] keyPrefix, long fingerprint) {
    return new IndexEntry(
        keyPrefix, record.author(), AuthorBytes.sizeOf(record), record.hlc(), fingerprint);
  }

  public static IndexEntry of(byte[] value) {
    int length = value.length - TAIL;
    if (length < 0) {
      throw new MalformedException(
          "seen", String.format(Locale.ROOT, "must be at least %d bytes", TAIL));
    }
    ByteBuffer numbers = ByteBuffer.wrap(value).position(length + Address.LENGTH);
    return new IndexEntry(
        Keys.slice(value, 0, length),
        Keys.address(value, length),
        numbers.getInt(),
        numbers.getLong(),
        numbers.getLong());
  }

  public byte[] encode() {
    return ByteBuffer.allocate(keyPrefix.length + TAIL)
        .put(keyPrefix)
        .put(author.view())
        .putInt(bytes)
        .putLong(hlc)
        .putLong(fingerprint)
        .array();
  }
}
