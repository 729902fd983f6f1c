package dev.parley.node.store.read;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Warning;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.DatabaseDirectory;
import dev.parley.node.store.db.Repair;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.purge.Purges;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.node.store.rows.SyncIndex;
import dev.parley.node.store.write.RecordTable;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.rocksdb.RocksIterator;

/// The records of a database at one moment, also of a running node. It changes no file.
public final class RecordSnapshot implements AutoCloseable {

  private final Database database;

  private RecordSnapshot(Database database) {
    this.database = database;
  }

  public static RecordSnapshot open(StoreOptions options) {
    return new RecordSnapshot(DatabaseDirectory.openSnapshot(options, Column.LAYOUT));
  }

  /// The number of records, including purged ones that are not deleted yet.
  public long count() {
    return SyncIndex.read(database).counts().total();
  }

  /// Returns the arrival log's cursor after the newest record of this snapshot.
  public String cursor() {
    return requireNonNull(ArrivalLog.last(database)).exportCursor(database);
  }

  /// Returns the warnings about known database corruption.
  public List<Warning> warnings() {
    return database.damage().warnings();
  }

  /// Passes on all records that are not purged, each after those that it depends on: the roster,
  /// the other ops, identities, read positions, files, messages.
  public void forEach(Consumer<SignedRecord> action) {
    Purges purges = Purges.of(new RosterRows(database));
    PurgeFilter context = new PurgeFilter(database);
    Consumer<SignedRecord> unlessPurged =
        record -> {
          if (!purges.covers(record, context)) {
            action.accept(record);
          }
        };
    Hash network = database.options().network();
    for (Domain domain : Domain.SENDING_ORDER) {
      if (domain == Domain.MEMBERS) {
        ops(chat -> chat.equals(network), unlessPurged);
        ops(chat -> !chat.equals(network), unlessPurged);
      } else {
        rows(RecordTable.of(domain), unlessPurged);
      }
    }
  }

  /// Visits ops in timestamp order, in which few ops precede their ancestors.
  private void ops(Predicate<Hash> chats, Consumer<SignedRecord> action) {
    RecordTable table = RecordTable.of(Domain.MEMBERS);
    try (RocksIterator rows = database.scanOnce(Column.TIMELINE)) {
      rows.seek(Keys.timelineAt(Domain.MEMBERS, 0));
      for (; rows.isValid() && rows.key()[0] == Domain.MEMBERS.ordinal(); rows.next()) {
        Hash id = Keys.hash(rows.key(), 1 + Keys.HLC);
        IndexEntry entry = IndexEntry.of(required(Column.SEEN_MEMBER, id.view()));
        if (chats.test(Hash.of(entry.keyPrefix()))) {
          byte[] key = table.rowKey(id, entry);
          action.accept(table.decode(key, required(table.column(), key)));
        }
      }
    }
  }

  private byte[] required(Column column, byte[] key) {
    byte[] value = database.get(column, key);
    if (value == null) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "an index names an op that is not stored: run %s with --rebuild",
              Repair.command(database.directory())));
    }
    return value;
  }

  private void rows(RecordTable table, Consumer<SignedRecord> action) {
    try (RocksIterator rows = database.scanOnce(table.column())) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        action.accept(table.decode(rows.key(), rows.value()));
      }
    }
  }

  @Override
  public void close() {
    database.close();
  }
}
