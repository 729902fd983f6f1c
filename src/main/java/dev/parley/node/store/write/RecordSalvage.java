package dev.parley.node.store.write;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.DatabaseLayout.Family;
import dev.parley.node.store.db.Salvage;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.purge.Purger;
import dev.parley.node.store.retention.Retention;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.RecentMessagesCache;
import dev.parley.node.store.rows.RecordCounts;
import dev.parley.node.store.rows.SyncIndex;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes records that were read from damaged files. They are applied like records from peers,
/// which resolves conflicts and creates all indexes. For one thread, while nobody else writes.
public final class RecordSalvage implements Salvage {

  private static final Logger LOG = LoggerFactory.getLogger(RecordSalvage.class);

  private static final Map<Column, RecordTable> TABLES =
      Stream.of(Domain.values())
          .map(RecordTable::of)
          .collect(Collectors.toUnmodifiableMap(RecordTable::column, table -> table));

  private static final int AT_ONCE = 1_000;

  /// A clock later than any timestamp, so that no stored record is rejected as too new.
  private static final Instant LATEST = Instant.ofEpochMilli(1L << 47);

  private final RecordCounts counts;
  private final RecordWrites writes;
  private int waiting;
  private boolean isRepair;

  /// Creates a salvage that fills a new database.
  public RecordSalvage(Database database) {
    this(database, SyncIndex.open(database), new RecentMessagesCache());
    isRepair = true;
  }

  public RecordSalvage(Database database, SyncIndex index, RecentMessagesCache recentMessages) {
    this.counts = index.counts();
    // Nothing expires here. The node deletes old messages itself, when its time is confirmed.
    Retention keepAll = Retention.unlimited(database);
    writes =
        new RecordWrites(
            database,
            index,
            recentMessages,
            new HybridClock(() -> LATEST),
            keepAll,
            new RosterTracker(database, 0),
            new PurgeFilter(database));
  }

  @Override
  public boolean needs(Family family) {
    return TABLES.containsKey(family);
  }

  /// Salvages a change from the log. Deletions are ignored, since expiry and purges are reapplied
  /// afterwards.
  @Override
  public void change(Family family, byte[] key, byte @Nullable [] value) {
    if (value != null) {
      row(family, key, value);
    }
  }

  @Override
  public void row(Family family, byte[] key, byte[] value) {
    SignedRecord record;
    try {
      record = requireNonNull(TABLES.get(family)).decode(key, value);
    } catch (RuntimeException e) {
      LOG.warn("a row of {} contains no valid record: {}", family.columnName(), e.getMessage());
      return;
    }
    if (record != null) {
      apply(record);
    }
  }

  private void apply(SignedRecord record) {
    try {
      writes.apply(record, Source.REPLICA);
      if (++waiting == AT_ONCE) {
        writes.write();
        writes.groups().replayAll();
        waiting = 0;
      }
    } catch (RocksDBException e) {
      throw new StoreException("cannot write: " + e.getMessage(), e);
    }
  }

  @Override
  public void write() {
    try {
      writes.write();
      waiting = 0;
      if (isRepair) {
        deletePurged();
      }
    } catch (RocksDBException | IOException e) {
      throw new StoreException("cannot write: " + e.getMessage(), e);
    }
  }

  /// Reapplies the purges, since old SST files may still hold purged records.
  private void deletePurged() throws RocksDBException, IOException {
    writes.groups().replayAll();
    Purger purger = writes.startPurges(null);
    while (purger.hasWork()) {
      purger.step();
      writes.groups().replayAll();
    }
  }

  @Override
  public long count() {
    return counts.total();
  }

  @Override
  public String summary() {
    return Stream.of(Domain.values())
        .map(domain -> domain.kind() + "=" + counts.of(domain))
        .collect(Collectors.joining(" "));
  }

  @Override
  public void close() {
    try {
      writes.groups().replayAll();
    } catch (RocksDBException e) {
      throw new StoreException("cannot write: " + e.getMessage(), e);
    }
    writes.close();
  }
}
