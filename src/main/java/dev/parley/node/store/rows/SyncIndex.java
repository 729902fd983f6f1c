package dev.parley.node.store.rows;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Fingerprint;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The index for anti-entropy sync: the Merkle tree and the record count of each domain. Both are
/// checkpointed periodically. Each write appends to a journal in the same batch, and startup
/// replays the entries after the checkpoint, so its time does not depend on the store's size, even
/// after a crash. Any thread may read; only the writer's thread writes.
public final class SyncIndex {

  private static final Logger LOG = LoggerFactory.getLogger(SyncIndex.class);

  /// A checkpoint follows this many changes, and takes a few milliseconds.
  static final int CHECKPOINT_AFTER = 1_024;

  /// The journal is truncated less often, since each range deletion slows down later reads.
  static final int TRUNCATE_AFTER = 65_536;

  private static final byte FORMAT = 2;
  private static final int HEADER_BYTES = 1 + Long.BYTES * (1 + Domain.values().length);

  private final Database database;
  private final RecordCounts counts;
  private final Map<Domain, MerkleTree> trees = new EnumMap<>(Domain.class);

  /// The number of the next journal entry.
  private long nextEntry;

  private long changesSinceCheckpoint;

  /// The first checkpoint truncates what earlier runs have left.
  private long changesSinceTruncation = TRUNCATE_AFTER;

  private SyncIndex(Database database, RecordCounts counts) {
    this.database = database;
    this.counts = counts;
    for (Domain domain : Domain.values()) {
      trees.put(domain, new MerkleTree(database, domain));
    }
  }

  /// Loads the sync index's checkpoint, or rebuilds the index from the records if that is corrupt
  /// or missing.
  public static SyncIndex open(Database database) {
    String problem = "a table is damaged";
    if (!database.damage().columns().contains(Column.DIGESTS.columnName())) {
      try {
        SyncIndex index = load(database);
        // A crash may have interrupted a save, which must end before anything else changes.
        index.checkpointIfDue();
        return index;
      } catch (MalformedException | StoreException e) {
        problem = e.getMessage();
      }
    }
    try {
      return rebuild(database, problem);
    } catch (RocksDBException e) {
      throw new StoreException("cannot save the digests for sync: " + e.getMessage(), e);
    }
  }

  /// Loads the index of a read-only database, without rebuilding it.
  public static ReadOnly read(Database database) {
    return new ReadOnly(database, tryLoad(database).orElse(null));
  }

  /// The index of a read-only database. It scans the records if the checkpoint cannot be used.
  public static final class ReadOnly {

    private final Database database;
    private final @Nullable SyncIndex saved;

    private ReadOnly(Database database, @Nullable SyncIndex saved) {
      this.database = database;
      this.saved = saved;
    }

    public RecordCounts counts() {
      return saved == null ? RecordCounts.scan(database, _ -> {}) : saved.counts();
    }

    /// Returns the Merkle root of a domain.
    ///
    /// @throws StoreException if records that are needed for it cannot be read
    public RangeDigest root(Domain domain) {
      return saved == null ? MerkleTree.computeRoot(database, domain) : saved.tree(domain).root();
    }
  }

  private static Optional<SyncIndex> tryLoad(Database database) {
    try {
      return Optional.of(load(database));
    } catch (MalformedException | StoreException _) {
      return Optional.empty();
    }
  }

  private static SyncIndex load(Database database) {
    byte[] saved = database.get(Column.DIGESTS, DigestKeys.HEADER);
    if (saved == null) {
      throw new MalformedException("the header is missing");
    }
    ByteBuffer header = ByteBuffer.wrap(saved);
    if (saved.length != HEADER_BYTES || header.get() != FORMAT) {
      throw new MalformedException("another version has written them");
    }
    SyncIndex index = new SyncIndex(database, new RecordCounts());
    index.nextEntry = header.getLong();
    for (Domain domain : Domain.values()) {
      index.counts.add(domain, header.getLong());
    }
    index.replay();
    return index;
  }

  private void replay() {
    try (RocksIterator rows = database.scanOnce(Column.DIGESTS)) {
      for (rows.seek(DigestKeys.journal(nextEntry)); rows.isValid(); rows.next()) {
        if (DigestKeys.journalNumber(rows.key()) != nextEntry++) {
          throw new MalformedException("an entry of the journal is missing");
        }
        apply(RecordChange.decode(rows.value()));
      }
    }
  }

  private static SyncIndex rebuild(Database database, @Nullable String problem)
      throws RocksDBException {
    long start = System.nanoTime();
    long expected = expectedRecords(database);
    boolean isNew = isEmpty(database, Column.TIMELINE) && isEmpty(database, Column.DIGESTS);
    if (!isNew) {
      LOG.warn(
          "the saved digests for sync cannot be used ({}); they are rebuilt from about {} records,"
              + " and then the node starts",
          problem,
          expected);
      database.recreate(Column.DIGESTS);
    }
    RecordCounts counts =
        RecordCounts.scan(database, new RebuildProgress("the counts (step 1 of 2)", expected));
    SyncIndex index = new SyncIndex(database, counts);
    RebuildProgress progress = new RebuildProgress("the trees (step 2 of 2)", counts.total());
    for (MerkleTree tree : index.trees.values()) {
      tree.rebuild(counts.total(), progress);
    }
    index.checkpoint();
    if (!isNew) {
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
      LOG.info("rebuilt the digests of {} records in {} s", counts.total(), seconds);
    }
    return index;
  }

  /// The count of the last run, or else an estimate from the size of the timeline.
  private static long expectedRecords(Database database) {
    long counted = database.recovery().acknowledged().records();
    long bytes = database.property(Column.TIMELINE, "rocksdb.live-sst-files-size");
    return counted > 0 ? counted : bytes / (Keys.TIMELINE + Fingerprint.LENGTH);
  }

  private static boolean isEmpty(Database database, Column column) {
    try (RocksIterator rows = database.scanOnce(column)) {
      rows.seekToFirst();
      return !rows.isValid();
    } catch (StoreException damaged) {
      return false;
    }
  }

  public RecordCounts counts() {
    return counts;
  }

  public MerkleTree tree(Domain domain) {
    return requireNonNull(trees.get(domain));
  }

  /// Writes the rows of records atomically with their changes.
  public void write(WriteBatch rows, List<RecordChange> changes) throws RocksDBException {
    long records = counts.total();
    for (RecordChange change : changes) {
      records += change.added() ? 1 : -1;
    }
    if (changes.isEmpty()) {
      database.write(rows, records);
      return;
    }
    byte[] entry = RecordChange.encode(changes);
    rows.put(database.handle(Column.DIGESTS), DigestKeys.journal(nextEntry), entry);
    database.write(rows, records);
    nextEntry++;
    apply(changes);
    checkpointIfDue();
  }

  private void apply(List<RecordChange> changes) {
    for (RecordChange change : changes) {
      counts.add(change.domain(), change.added() ? 1 : -1);
      tree(change.domain()).changed(Range.position(change.hlc(), change.key()));
    }
    changesSinceCheckpoint += changes.size();
    changesSinceTruncation += changes.size();
  }

  /// A failure is not propagated, since the records are already written.
  private void checkpointIfDue() {
    try {
      if (changesSinceCheckpoint >= CHECKPOINT_AFTER) {
        checkpoint();
      }
    } catch (RocksDBException e) {
      LOG.warn("cannot save the digests for sync, the next write tries again: {}", e.getMessage());
    }
  }

  /// The header is written last, so that a crash before it only repeats the checkpoint.
  private void checkpoint() throws RocksDBException {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).put(FORMAT).putLong(nextEntry);
    for (Domain domain : Domain.values()) {
      tree(domain).save(counts.total());
      header.putLong(counts.of(domain));
    }
    boolean truncates = changesSinceTruncation >= TRUNCATE_AFTER && nextEntry > 0;
    try (WriteBatch rows = new WriteBatch()) {
      rows.put(database.handle(Column.DIGESTS), DigestKeys.HEADER, header.array());
      if (truncates) {
        rows.deleteRange(
            database.handle(Column.DIGESTS), DigestKeys.journal(0), DigestKeys.journal(nextEntry));
      }
      database.write(rows, counts.total());
    }
    changesSinceCheckpoint = 0;
    if (truncates) {
      changesSinceTruncation = 0;
    }
  }

  /// Verifies the checkpoint against the records. An unloadable checkpoint is not reported, since
  /// the next startup rebuilds it.
  ///
  /// @param disagreement receives a row's key, and a description of the mismatch
  public static void verify(Database database, BiConsumer<byte[], String> disagreement) {
    tryLoad(database).ifPresent(saved -> saved.verify(disagreement));
  }

  private void verify(BiConsumer<byte[], String> disagreement) {
    RecordCounts scanned = RecordCounts.scan(database, _ -> {});
    for (Domain domain : Domain.values()) {
      if (counts.of(domain) != scanned.of(domain)) {
        disagreement.accept(
            DigestKeys.HEADER, "leads to another count of " + domain.kind() + " than the records");
      }
      tree(domain).verify(disagreement);
    }
  }
}
