package dev.parley.node.store.rows;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.db.Database;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Fingerprint;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongConsumer;
import org.rocksdb.RocksIterator;

/** The Merkle trees of all domains, in memory. */
public final class MerkleTrees {

  private final Map<Domain, MerkleTree> trees = new EnumMap<>(Domain.class);

  MerkleTrees() {
    for (Domain domain : Domain.values()) {
      trees.put(domain, new MerkleTree());
    }
  }

  /**
   * Rebuilds the Merkle trees from all records.
   *
   * @param progress receives counts of processed records
   */
  public static MerkleTrees compute(Database database, LongConsumer progress) {
    MerkleTrees trees = new MerkleTrees();
    for (Domain domain : Domain.values()) {
      try (RocksIterator rows = database.scanOnce(Column.seen(domain))) {
        for (rows.seekToFirst(); rows.isValid(); rows.next()) {
          trees.toggle(domain, rows.key(), IndexEntry.fingerprint(rows.value()), 1);
          progress.accept(1);
        }
      }
    }
    return trees;
  }

  /** The number of records in all domains. */
  public long count() {
    return trees.values().stream().mapToLong(MerkleTree::count).sum();
  }

  public MerkleTree of(Domain domain) {
    return requireNonNull(trees.get(domain));
  }

  void apply(RecordChange change) {
    toggle(change.domain(), change.key(), change.fingerprint(), change.added() ? 1 : -1);
  }

  private void toggle(Domain domain, byte[] key, long fingerprint, int countChange) {
    byte[] element = Fingerprint.element(Fingerprint.item(key, 0, fingerprint));
    requireNonNull(trees.get(domain)).toggle(key, 0, element, countChange);
  }
}
