package dev.parley.node.store.db;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.db.DatabaseLayout.Family;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The copy of a database that a [Migration] changes. Column families are named as on the disk;
/// "default" has the values about the database itself. One is created when it is first used, and
/// dropped at the end if the newest format does not have it.
public final class MigratingDatabase implements AutoCloseable {

  public interface Visitor {
    void row(byte[] key, byte[] value) throws RocksDBException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(MigratingDatabase.class);

  private static final String DEFAULT = "default";
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Map<String, ColumnFamilyHandle> handles = new LinkedHashMap<>();
  private final DatabaseLayout newest;
  private final DatabaseSettings settings;
  private final ReadOptions scan;
  private final WriteOptions write;
  private final RocksDB rocks;

  /// @param stored the layout that the database has now
  MigratingDatabase(StoreOptions options, DatabaseLayout stored, DatabaseLayout newest)
      throws RocksDBException {
    this.newest = newest;
    Path directory = options.directory();
    settings = new DatabaseSettings(options);
    scan = settings.own(new ReadOptions().setTotalOrderSeek(true).setFillCache(false));
    // Disable the WAL, since a migration restarts from scratch after a crash.
    write = settings.own(new WriteOptions().setDisableWAL(true));
    List<String> names = new ArrayList<>(List.of(DEFAULT));
    stored.families().forEach(family -> names.add(family.columnName()));
    List<ColumnFamilyHandle> opened = new ArrayList<>();
    try {
      List<ColumnFamilyDescriptor> columns = names.stream().map(this::describe).toList();
      rocks = RocksDB.open(settings.database(), directory.toString(), columns, opened);
    } catch (RocksDBException e) {
      settings.close();
      throw e;
    }
    for (int i = 0; i < names.size(); i++) {
      handles.put(names.get(i), opened.get(i));
    }
  }

  /// Visits the rows that a column family has now, in key order. The visitor may change them.
  public void forEach(String column, Visitor visitor) throws RocksDBException {
    long expected = rocks.getLongProperty(handle(column), "rocksdb.estimate-num-keys");
    long reported = System.nanoTime();
    long done = 0;
    try (RocksIterator rows = rocks.newIterator(handle(column), scan)) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        visitor.row(rows.key(), rows.value());
        done++;
        if (System.nanoTime() - reported > PROGRESS_NANOS) {
          reported = System.nanoTime();
          LOG.info("upgrading {}: {} of about {} rows", column, done, Math.max(done, expected));
        }
      }
      rows.status();
    }
  }

  public byte @Nullable [] get(String column, byte[] key) throws RocksDBException {
    return rocks.get(handle(column), key);
  }

  public void put(String column, byte[] key, byte[] value) throws RocksDBException {
    rocks.put(handle(column), write, key, value);
  }

  public void delete(String column, byte[] key) throws RocksDBException {
    rocks.delete(handle(column), write, key);
  }

  /// Deletes a column family with all its rows, at no cost however many they are.
  public void drop(String column) throws RocksDBException {
    rocks.dropColumnFamily(handle(column));
    requireNonNull(handles.remove(column)).close();
  }

  /// The sequence number of the newest write.
  long newestWrite() {
    return rocks.getLatestSequenceNumber();
  }

  /// Gives the database the newest format's column families and number, and syncs it.
  void finish() throws RocksDBException {
    for (String column : List.copyOf(handles.keySet())) {
      if (!column.equals(DEFAULT) && newest.family(column) == null) {
        drop(column);
      }
    }
    for (Family family : newest.families()) {
      handle(family.columnName());
    }
    put(DEFAULT, Database.FORMAT_KEY, newest.formatBytes());
    try (FlushOptions flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
      rocks.flush(flush, List.copyOf(handles.values()));
    }
  }

  private ColumnFamilyHandle handle(String column) throws RocksDBException {
    if (!handles.containsKey(column)) {
      handles.put(column, rocks.createColumnFamily(describe(column)));
    }
    return handles.get(column);
  }

  private ColumnFamilyDescriptor describe(String column) {
    Family family = newest.family(column);
    return new ColumnFamilyDescriptor(
        column.getBytes(StandardCharsets.US_ASCII), settings.column(family));
  }

  @Override
  public void close() {
    handles.values().forEach(ColumnFamilyHandle::close);
    rocks.close();
    settings.close();
  }
}
