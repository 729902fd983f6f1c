package dev.parley.node.store.rows;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Fingerprint;
import dev.parley.protocol.sync.Range;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The index for anti-entropy sync: the Merkle trees and range digests of all domains. Both are
 * checkpointed periodically. Each write appends to a journal in the same batch, and startup replays
 * the entries after the checkpoint, so its time does not depend on the store's size, even after a
 * crash. Any thread may read; only the writer's thread writes.
 */
public final class SyncIndex {

  private static final Logger LOG = LoggerFactory.getLogger(SyncIndex.class);

  /** The digests are saved after this many changes, which takes about a millisecond. */
  static final int SAVE_DIGESTS_AFTER = 256;

  /** The trees are saved after this many changes, which writes up to 2 MiB for each domain. */
  static final int SAVE_TREES_AFTER = 65_536;

  /** A journal entry without changes says that the digests were saved. */
  private static final byte[] DIGESTS_SAVED = {};

  private static final int HEADER_BYTES = Long.BYTES * (1 + Domain.values().length);

  private final Database database;
  private final MerkleTrees trees;
  private final Map<Domain, RangeDigests> digests = new EnumMap<>(Domain.class);

  /** The numbers of the first journal entry, and of the next one. */
  private long firstEntry;

  private long nextEntry;

  /** The number of changes since the last checkpoint of the digests, and of the trees. */
  private long unsavedDigests;

  private long unsavedTrees;

  private SyncIndex(Database database, MerkleTrees trees) {
    this.database = database;
    this.trees = trees;
    for (Domain domain : Domain.values()) {
      digests.put(domain, new RangeDigests(database, domain));
    }
  }

  /**
   * Loads the sync index's checkpoint, or rebuilds the index from the records if that is corrupt or
   * missing.
   */
  public static SyncIndex open(Database database) {
    String problem = "a table is damaged";
    if (!database.damage().columns().contains(Column.DIGESTS.columnName())) {
      try {
        SyncIndex index = load(database);
        // A crash may have interrupted a save, which must end before anything else changes.
        index.saveIfDue();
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

  /** The trees of a read-only database; computed from the records if the copy cannot be used. */
  public static MerkleTrees readTrees(Database database) {
    try {
      return load(database).trees;
    } catch (MalformedException | StoreException e) {
      return MerkleTrees.compute(database, records -> {});
    }
  }

  private static SyncIndex load(Database database) {
    byte[] saved = database.get(Column.DIGESTS, DigestKeys.HEADER);
    if (saved == null || saved.length != HEADER_BYTES) {
      throw new MalformedException("the header is missing");
    }
    ByteBuffer header = ByteBuffer.wrap(saved);
    SyncIndex index = new SyncIndex(database, new MerkleTrees());
    index.firstEntry = header.getLong();
    for (Domain domain : Domain.values()) {
      index.trees.of(domain).load(header.getLong(), parent -> index.leaves(domain, parent));
    }
    index.replay();
    return index;
  }

  private byte @Nullable [] leaves(Domain domain, int parent) {
    return database.get(Column.DIGESTS, DigestKeys.leaves(domain, parent));
  }

  private void replay() {
    nextEntry = firstEntry;
    long digestsSavedAt = firstEntry;
    try (RocksIterator rows = database.scanOnce(Column.DIGESTS)) {
      for (rows.seek(DigestKeys.journal(firstEntry)); rows.isValid(); rows.next()) {
        if (DigestKeys.journalNumber(rows.key()) != nextEntry++) {
          throw new MalformedException("an entry of the journal is missing");
        }
        List<RecordChange> changes = RecordChange.decode(rows.value());
        applyToTrees(changes);
        digestsSavedAt = changes.isEmpty() ? nextEntry : digestsSavedAt;
      }
      for (rows.seek(DigestKeys.journal(digestsSavedAt)); rows.isValid(); rows.next()) {
        applyToDigests(RecordChange.decode(rows.value()));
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
    MerkleTrees trees =
        MerkleTrees.compute(database, new RebuildProgress("the trees (step 1 of 2)", expected));
    SyncIndex index = new SyncIndex(database, trees);
    RebuildProgress progress = new RebuildProgress("the digests (step 2 of 2)", trees.count());
    for (RangeDigests ofDomain : index.digests.values()) {
      ofDomain.rebuild(trees.count(), progress);
    }
    index.saveTrees();
    if (!isNew) {
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
      LOG.info("rebuilt the digests of {} records in {} s", trees.count(), seconds);
    }
    return index;
  }

  /** The count of the last run, or else an estimate from the size of the timeline. */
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

  public MerkleTrees trees() {
    return trees;
  }

  public RangeDigests digests(Domain domain) {
    return requireNonNull(digests.get(domain));
  }

  /** Writes the rows of records atomically with their changes. */
  public void write(WriteBatch rows, List<RecordChange> changes) throws RocksDBException {
    long records = trees.count();
    for (RecordChange change : changes) {
      records += change.added() ? 1 : -1;
    }
    if (changes.isEmpty()) {
      database.write(rows, records);
      return;
    }
    writeEntry(rows, RecordChange.encode(changes), records);
    applyToTrees(changes);
    applyToDigests(changes);
    saveIfDue();
  }

  private void writeEntry(WriteBatch rows, byte[] entry, long records) throws RocksDBException {
    rows.put(database.handle(Column.DIGESTS), DigestKeys.journal(nextEntry), entry);
    database.write(rows, records);
    nextEntry++;
  }

  private void applyToTrees(List<RecordChange> changes) {
    changes.forEach(trees::apply);
    unsavedTrees += changes.size();
  }

  private void applyToDigests(List<RecordChange> changes) {
    for (RecordChange change : changes) {
      requireNonNull(digests.get(change.domain()))
          .changed(Range.position(change.hlc(), change.key()));
    }
    unsavedDigests += changes.size();
  }

  /**
   * Checkpoints the index if that is due. A failure is not propagated, since the records are
   * already written.
   */
  private void saveIfDue() {
    try {
      if (unsavedTrees >= SAVE_TREES_AFTER) {
        saveDigests();
        saveTrees();
      } else if (unsavedDigests >= SAVE_DIGESTS_AFTER) {
        saveDigests();
      }
    } catch (RocksDBException e) {
      LOG.warn("cannot save the digests for sync, the next write tries again: {}", e.getMessage());
    }
  }

  private void saveDigests() throws RocksDBException {
    for (RangeDigests ofDomain : digests.values()) {
      ofDomain.save(trees.count());
    }
    try (WriteBatch rows = new WriteBatch()) {
      writeEntry(rows, DIGESTS_SAVED, trees.count());
    }
    unsavedDigests = 0;
  }

  /** Saves the trees and deletes the journal, so the digests must be saved before. */
  private void saveTrees() throws RocksDBException {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).putLong(nextEntry);
    try (WriteBatch rows = new WriteBatch()) {
      for (Domain domain : Domain.values()) {
        MerkleTree tree = trees.of(domain);
        header.putLong(tree.count());
        for (int parent : tree.unsavedParents()) {
          byte[] key = DigestKeys.leaves(domain, parent);
          rows.put(database.handle(Column.DIGESTS), key, tree.leaves(parent));
        }
      }
      rows.put(database.handle(Column.DIGESTS), DigestKeys.HEADER, header.array());
      if (firstEntry < nextEntry) {
        rows.deleteRange(
            database.handle(Column.DIGESTS),
            DigestKeys.journal(firstEntry),
            DigestKeys.journal(nextEntry));
      }
      database.write(rows, trees.count());
    }
    for (Domain domain : Domain.values()) {
      trees.of(domain).markSaved();
    }
    firstEntry = nextEntry;
    unsavedTrees = 0;
  }

  /**
   * Verifies the checkpoint against the records. An unloadable checkpoint is not reported, since
   * the next startup rebuilds it.
   *
   * @param disagreement receives a row's key, and a description of the mismatch
   */
  public static void verify(Database database, BiConsumer<byte[], String> disagreement) {
    SyncIndex saved;
    try {
      saved = load(database);
    } catch (MalformedException | StoreException e) {
      return;
    }
    MerkleTrees computed = MerkleTrees.compute(database, records -> {});
    for (Domain domain : Domain.values()) {
      if (!saved.trees.of(domain).hasSameRecords(computed.of(domain))) {
        disagreement.accept(
            DigestKeys.HEADER,
            String.format(
                Locale.ROOT, "leads to another tree of %s than the records", domain.kind()));
      }
      saved.digests(domain).verify(disagreement);
    }
  }
}
