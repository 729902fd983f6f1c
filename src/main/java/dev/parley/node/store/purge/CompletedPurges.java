package dev.parley.node.store.purge;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.rocksdb.RocksDBException;

/// The purges whose records are all deleted. All other authorized purges are swept at startup,
/// which repeats a sweep that a crash interrupted.
///
/// @param invalidations how often roster adds had become unauthorized until then
public record CompletedPurges(Set<Hash> purges, long invalidations) {

  private static final byte[] KEY = "swept".getBytes(StandardCharsets.US_ASCII);

  static CompletedPurges read(Database database) {
    byte[] stored = database.metadata(KEY);
    if (stored == null) {
      return new CompletedPurges(Set.of(), 0);
    }
    Set<Hash> purges = new HashSet<>();
    for (int at = Long.BYTES; at < stored.length; at += Hash.LENGTH) {
      purges.add(Keys.hash(stored, at));
    }
    return new CompletedPurges(purges, Keys.longAt(stored, 0));
  }

  void write(Database database) throws RocksDBException {
    ByteBuffer out = ByteBuffer.allocate(Long.BYTES + Hash.LENGTH * purges.size());
    out.putLong(invalidations);
    purges.forEach(purge -> out.put(purge.view()));
    database.metadata(KEY, out.array());
  }

  /// Resets the completed purges so that all are swept again, since salvage may have resurrected
  /// deleted records.
  public static void forget(Database database) throws RocksDBException {
    new CompletedPurges(Set.of(), 0).write(database);
  }
}
