package dev.parley.node.store.write;

import static dev.parley.node.store.rows.Verdict.accepted;
import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.ConflictOrder;
import dev.parley.node.store.rows.FileRows;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Verdict;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.records.FileRecord;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// Applies the records of files. Of two copies the one with the lowest (hlc, origin, sig) is kept.
final class FileWrites {
  private final Database database;
  private final Batch batch;
  private final HybridClock clock;
  private final GroupRows groups;
  private final FileRows files;

  FileWrites(Database database, Batch batch, HybridClock clock) {
    this.database = database;
    this.batch = batch;
    this.clock = clock;
    this.groups = new GroupRows(database);
    this.files = new FileRows(database);
  }

  Outcome apply(FileRecord record, Source source) throws RocksDBException {
    batch.flushIfTouched(record.key());
    byte[] seen = database.get(Column.SEEN_FILE, record.key().view());
    if (source == Source.REPLICA) {
      return seen == null ? store(record, null) : applyKnown(record, IndexEntry.of(seen));
    }
    FileRecord first = files.first(record.ref(), batch);
    if (first != null && contradicts(record, first)) {
      return Outcome.refused(record.key(), Refusal.FILE_EXISTS);
    }
    if (seen != null) {
      return Outcome.known(record.key(), IndexEntry.of(seen).hlc());
    }
    if (first != null && first.isWithdrawal()) {
      // Treat a second withdrawal as a duplicate, since withdrawals bypass the quota.
      return Outcome.known(record.key(), first.hlc());
    }
    Verdict verdict = first != null && record.isWithdrawal() ? accepted() : authorize(record);
    return verdict.outcome(record.key(), () -> store(record.withHlc(clock.tick()), null));
  }

  private static boolean contradicts(FileRecord record, FileRecord first) {
    return !record.chat().equals(first.chat())
        || record.kind() != first.kind()
        || !record.isWithdrawal() && record.size() != first.size();
  }

  private Verdict authorize(FileRecord record) throws RocksDBException {
    if (record.kind() == ChatKind.DM) {
      return accepted();
    }
    batch.flushIfTouched(record.chat());
    return groups.authorize(record.chat(), record.kind(), record.author(), Group::mayWrite);
  }

  private Outcome applyKnown(FileRecord record, IndexEntry seen) throws RocksDBException {
    FileRecord held = FileRows.decode(requireNonNull(database.get(Column.FILES, seen.keyPrefix())));
    return ConflictOrder.ORDER.compare(record, held) < 0
        ? store(record, seen)
        : Outcome.known(record.key(), seen.hlc());
  }

  private Outcome store(FileRecord record, @Nullable IndexEntry replaced) throws RocksDBException {
    files.put(batch, record, replaced);
    if (replaced == null) {
      batch.arrived(record);
    }
    return Outcome.stored(record.key(), record.hlc());
  }
}
