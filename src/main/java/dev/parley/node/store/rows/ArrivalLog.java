package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import java.security.SecureRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/// The arrival log: the order in which new records reached the node. Each record gets a row, in the
/// same write as the record. Event streams are resumed from this log.
public final class ArrivalLog {

  /// How many of the newest arrivals are kept.
  public static final int KEPT = 1 << 20;

  /// Older arrivals are deleted in chunks of this size.
  private static final int CHUNK = 1 << 16;

  private final Database database;
  private long newest;

  /// Continues the numbering after the newest row. Only the writer may create an instance.
  public ArrivalLog(Database database) {
    this.database = database;
    rewind();
  }

  /// Continues after the newest row that is written, so that discarded rows leave no gap.
  void rewind() {
    Arrival last = last(database);
    newest = last == null ? 0 : last.number();
  }

  /// Gives a new database its first row, so that there is a cursor before anything arrives.
  public static void begin(Database database) {
    if (last(database) == null) {
      byte[] unique = new byte[Hash.LENGTH];
      new SecureRandom().nextBytes(unique);
      // This row looks like the arrival of an expired message.
      Arrival first = new Arrival(0, Domain.MESSAGES, Hash.of(unique), 0, Tag.NONE, Tag.NONE);
      try (WriteBatch row = new WriteBatch()) {
        row.put(database.handle(Column.ARRIVALS), Arrival.keyOf(0), first.encode());
        database.write(row, 0);
      } catch (RocksDBException e) {
        throw new StoreException("cannot write: " + e.getMessage(), e);
      }
    }
  }

  /// Adds the row of a record that is written with the same batch.
  public void add(WriteBatch batch, Domain domain, Hash key, long version, long tag, long other)
      throws RocksDBException {
    newest++;
    Arrival arrival = new Arrival(newest, domain, key, version, tag, other);
    batch.put(database.handle(Column.ARRIVALS), Arrival.keyOf(newest), arrival.encode());
    if (newest % CHUNK == 0 && newest > KEPT) {
      byte[] first = Arrival.keyOf(0);
      batch.deleteRange(database.handle(Column.ARRIVALS), first, Arrival.keyOf(newest - KEPT));
    }
  }

  /// The newest arrival, null in a new database.
  public static @Nullable Arrival last(Database database) {
    try (RocksIterator rows = database.scan(Column.ARRIVALS)) {
      rows.seekToLast();
      return rows.isValid() ? Arrival.of(rows.key(), rows.value()) : null;
    }
  }

  public static @Nullable Arrival at(Database database, long number) {
    byte[] key = Arrival.keyOf(number);
    byte[] value = database.get(Column.ARRIVALS, key);
    return value == null ? null : Arrival.of(key, value);
  }

  /// Reads up to `limit` arrivals after `number`, in order; returns how many.
  public static int after(Database database, long number, int limit, Consumer<Arrival> reader) {
    int count = 0;
    try (RocksIterator rows = database.scan(Column.ARRIVALS)) {
      rows.seek(Arrival.keyOf(number + 1));
      for (; rows.isValid() && count < limit; rows.next()) {
        reader.accept(Arrival.of(rows.key(), rows.value()));
        count++;
      }
    }
    return count;
  }
}
