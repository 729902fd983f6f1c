package dev.parley.node.store;

import dev.parley.node.store.rows.Column;
import dev.parley.protocol.records.Domain;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.rocksdb.RocksIterator;

/** The buckets of a store's Merkle tree. */
public final class Buckets {

  private Buckets() {}

  /** The buckets that hold records. A query for all 65 536 buckets would seek each of them. */
  public static List<Integer> inUse(InlineStore store, Domain domain) {
    SortedSet<Integer> buckets = new TreeSet<>();
    try (RocksIterator rows = store.database().scan(Column.seen(domain))) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        buckets.add(Short.toUnsignedInt(ByteBuffer.wrap(rows.key()).getShort()));
      }
    }
    return List.copyOf(buckets);
  }
}
