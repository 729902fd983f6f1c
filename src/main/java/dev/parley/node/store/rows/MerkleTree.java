package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The Merkle tree of one domain, over its records in the order of their positions. The inner nodes
/// are rows on the disk; memory has only the positions that have changed since those were saved.
/// Any thread may read; only the writer's thread changes the tree.
public final class MerkleTree {

  private static final Logger LOG = LoggerFactory.getLogger(MerkleTree.class);

  private static final Range ROOT = Range.ALL.block();

  /// Rows are written in batches of about this size.
  private static final int BATCH_BYTES = 1 << 20;

  private final Database database;
  private final Domain domain;

  /// The dirty positions. The set is replaced instead of cleared, so that a reader of an old row
  /// still sees its changes.
  private volatile NavigableSet<BigInteger> changed = new ConcurrentSkipListSet<>();

  MerkleTree(Database database, Domain domain) {
    this.database = database;
    this.domain = domain;
  }

  /// Computes the root of a domain's tree from its records, without the saved inner nodes.
  static RangeDigest computeRoot(Database database, Domain domain) {
    return computeRoot(database, domain, (_, _) -> {});
  }

  private static RangeDigest computeRoot(
      Database database, Domain domain, BiConsumer<Range, byte @Nullable []> onRow) {
    try (DigestWalk walk =
        new DigestWalk(
            database, domain, DigestWalk.Rows.NONE, Collections.emptyNavigableSet(), onRow)) {
      return walk.digest(ROOT);
    }
  }

  /// The digest of all records.
  public RangeDigest root() {
    return digests(List.of(ROOT)).getFirst();
  }

  public List<RangeDigest> digests(List<Range> ranges) {
    try (DigestWalk walk = new DigestWalk(database, domain, this::row, changed, (_, _) -> {})) {
      return ranges.stream().map(walk::digest).toList();
    }
  }

  private byte @Nullable [] row(Range block) {
    try {
      byte[] row = database.get(Column.DIGESTS, DigestKeys.block(domain, block));
      return DigestWalk.isRow(row) ? row : null;
    } catch (StoreException damaged) {
      // The database has noted the damage, and the next start rebuilds the rows.
      return null;
    }
  }

  /// Notes that a record was added or removed.
  void changed(BigInteger position) {
    changed.add(position);
  }

  /// Notes that the saved rows reflect all changes.
  private void markSaved() {
    changed = new ConcurrentSkipListSet<>();
  }

  /// Saves the inner nodes that have changed.
  ///
  /// @param records the number of records in the store
  void save(long records) throws RocksDBException {
    if (!changed.isEmpty()) {
      write(records, _ -> {});
      markSaved();
    }
  }

  /// Rebuilds all digest rows from the timeline, after the old ones were deleted.
  ///
  /// @param progress receives counts of processed records
  void rebuild(long records, LongConsumer progress) throws RocksDBException {
    write(records, row -> progress.accept(DigestWalk.inLeaves(row)));
  }

  private void write(long records, Consumer<byte[]> onRow) throws RocksDBException {
    try (WriteBatch rows = new WriteBatch();
        DigestWalk walk =
            new DigestWalk(
                database,
                domain,
                this::row,
                changed,
                (block, row) -> {
                  add(rows, block, row, records);
                  onRow.accept(row);
                })) {
      try {
        walk.digest(ROOT);
      } catch (StoreException e) {
        // Unreadable subranges are marked as unknown, so only queries for them fail.
        LOG.debug("some digests of {} cannot be computed: {}", domain.kind(), e.getMessage());
      } catch (WriteFailure e) {
        throw e.failure;
      }
      database.write(rows, records);
    }
  }

  private void add(WriteBatch rows, Range block, byte @Nullable [] row, long records) {
    byte[] key = DigestKeys.block(domain, block);
    try {
      if (row == null) {
        rows.delete(database.handle(Column.DIGESTS), key);
      } else {
        rows.put(database.handle(Column.DIGESTS), key, row);
      }
      if (rows.getDataSize() > BATCH_BYTES) {
        database.write(rows, records);
        rows.clear();
      }
    } catch (RocksDBException e) {
      throw new WriteFailure(e);
    }
  }

  /// Recomputes all digests from the timeline, and reports the saved rows that disagree.
  void verify(BiConsumer<byte[], String> disagreement) {
    BiConsumer<Range, byte @Nullable []> check =
        (block, row) -> {
          if (row != null && !digests(block.split()).equals(DigestWalk.parts(row))) {
            disagreement.accept(DigestKeys.block(domain, block), "differs from the records");
          }
        };
    if (!computeRoot(database, domain, check).equals(root())) {
      disagreement.accept(
          DigestKeys.block(domain, ROOT), "leads to another digest than the records");
    }
  }

  /// Wraps a checked write failure, so that it can propagate out of a digest walk.
  private static final class WriteFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final RocksDBException failure;

    WriteFailure(RocksDBException failure) {
      super(failure);
      this.failure = failure;
    }
  }
}
