package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Fingerprint;
import dev.parley.protocol.sync.Range;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Reads the items of a domain's records, range by range, from one snapshot of the timeline.
public final class TimelineScan implements AutoCloseable {

  private final Domain domain;
  private final RocksIterator rows;

  /// The key at the iterator; null at the end of the column.
  private byte @Nullable [] key;

  /// The start of a key range before the iterator that is known to be empty.
  private byte @Nullable [] emptyFrom;

  public TimelineScan(Database database, Domain domain) {
    this.domain = domain;
    this.rows = database.scanOnce(Column.TIMELINE);
  }

  /// Passes each item to `each` until it returns false; true if it never did.
  public boolean items(List<Range> ranges, Predicate<byte[]> each) {
    for (Range range : ranges) {
      if (!range.isEmpty() && !items(range, each)) {
        return false;
      }
    }
    return true;
  }

  private boolean items(Range range, Predicate<byte[]> each) {
    byte[] last = keyAt(range.to().subtract(BigInteger.ONE));
    seek(keyAt(range.from()));
    while (key != null && Arrays.compareUnsigned(key, last) <= 0) {
      if (!each.test(Fingerprint.item(key, 1 + Keys.HLC, Keys.longAt(rows.value(), 0)))) {
        return false;
      }
      rows.next();
      key = rows.isValid() ? rows.key() : null;
    }
    // A key followed by a zero is the smallest one after it.
    emptyFrom = Arrays.copyOf(last, last.length + 1);
    return true;
  }

  /// Positions the iterator. Adjacent ranges skip the seek, which is slow across many tombstones.
  private void seek(byte[] first) {
    boolean isThere =
        emptyFrom != null
            && Arrays.compareUnsigned(emptyFrom, first) <= 0
            && (key == null || Arrays.compareUnsigned(first, key) <= 0);
    emptyFrom = null;
    if (!isThere) {
      rows.seek(first);
      key = rows.isValid() ? rows.key() : null;
    }
  }

  private byte[] keyAt(BigInteger position) {
    byte[] bytes = new byte[Keys.TIMELINE];
    bytes[0] = (byte) domain.ordinal();
    System.arraycopy(Range.bytes(position), 0, bytes, 1, Range.POSITION_LENGTH);
    return bytes;
  }

  /// The id or key of an item's record.
  public static Hash keyOf(byte[] item) {
    return Keys.hash(item, 0);
  }

  @Override
  public void close() {
    rows.close();
  }
}
