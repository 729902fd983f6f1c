package dev.parley.node.store.db;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.db.DatabaseLayout.Family;
import dev.parley.node.store.db.HighWaterMark.Mark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Status.Code;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An open RocksDB database. Any thread may read; only the writer's thread writes.
public final class Database implements AutoCloseable {

  static final byte[] FORMAT_KEY = "format".getBytes(StandardCharsets.US_ASCII);

  private static final Logger LOG = LoggerFactory.getLogger(Database.class);

  private static final Consumer<DBOptions> UNCHANGED = _ -> {};

  private final DatabaseSettings settings;

  /// How long a write may wait for memory, longer than flushing the write buffers takes.
  private static final long RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /// A write that is repeated while RocksDB's write buffers are full.
  private interface Write {
    void run() throws RocksDBException;
  }

  private final List<ColumnFamilyHandle> handles = new ArrayList<>();
  private final StoreOptions options;
  private final DatabaseLayout layout;
  private final Path directory;
  private final Damage damage;
  private final @Nullable LogRecovery recovery;
  private final RocksDB rocks;
  private final TableDamage tableDamage;
  private final ReadOptions point;
  private final ReadOptions prefixed;
  private final ReadOptions ordered;
  private final ReadOptions once;
  private final WriteOptions write;

  /// A read-only database has no high-water mark.
  private @Nullable HighWaterMark mark;

  private boolean lacksWrites;
  private int epoch;
  private int lineage;

  /// @param recovery the logs of the last process; null to read only
  /// @param adjust changes RocksDB's options before the database is opened
  private Database(
      StoreOptions options,
      DatabaseLayout layout,
      @Nullable LogRecovery recovery,
      Consumer<DBOptions> adjust)
      throws RocksDBException {
    this.options = options;
    this.layout = layout;
    this.recovery = recovery;
    directory = options.directory();
    damage = Damage.load(directory, recovery == null);
    settings = new DatabaseSettings(options);
    point = settings.own(new ReadOptions());
    prefixed = settings.own(new ReadOptions().setPrefixSameAsStart(true));
    ordered = settings.own(new ReadOptions().setTotalOrderSeek(true));
    once = settings.own(new ReadOptions().setTotalOrderSeek(true).setFillCache(false));
    write = settings.own(new WriteOptions().setNoSlowdown(true));
    List<ColumnFamilyDescriptor> columns = settings.columns(layout, damage.columns());
    DBOptions database = settings.database();
    adjust.accept(database);
    String path = directory.toString();
    try {
      rocks =
          recovery == null
              ? RocksDB.openReadOnly(database, path, columns, handles)
              : RocksDB.open(database, path, columns, handles);
    } catch (RocksDBException e) {
      settings.close();
      throw e;
    }
    tableDamage = new TableDamage(this);
  }

  /// Opens or creates a database, and upgrades one of an older format. A damaged one is rejected,
  /// before RocksDB deletes files.
  public static Database open(StoreOptions options, DatabaseLayout layout) {
    return open(options, layout, UNCHANGED);
  }

  /// Opens or creates a database with adjusted RocksDB options, such as statistics for a test.
  public static Database open(
      StoreOptions options, DatabaseLayout layout, Consumer<DBOptions> adjust) {
    RocksLibrary.load(options.directory());
    Path directory = options.directory();
    Upgrade upgrade = new Upgrade(options, layout);
    upgrade.finishInterrupted();
    if (Files.isSymbolicLink(directory) && !Files.exists(directory)) {
      throw new StoreException(directory + " is a dangling symbolic link: is its disk mounted?");
    }
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new StoreException("cannot create the data directory " + directory + ": " + e, e);
    }
    if (!Files.isWritable(directory)) {
      throw new StoreException("the data directory " + directory + " is not writable");
    }
    DatabaseFiles.requireAccess(directory);
    DatabaseFiles.requireWhole(directory);
    DatabaseCheck check = new DatabaseCheck(options, layout);
    check.refuseForeign();
    LogRecovery recovery = LogRecovery.prepare(directory);
    if (upgrade.runIfNeeded()) {
      recovery = LogRecovery.prepare(directory);
    }
    if (HighWaterMark.exists(directory)) {
      check.requireAllTables(recovery.acknowledged().sequence());
    }
    Database database = checked(options, layout, recovery, adjust);
    database.opened();
    return database;
  }

  /// Explains why a second node of the same JVM cannot open a directory.
  public static String inUseInThisJvm(Path directory) {
    return "the data directory "
        + directory
        + " is in use by another node in this JVM. Start the node once, and share it among your"
        + " verticles, or deploy ParleyVerticle, which runs one node for any number of instances";
  }

  /// Detects and records lost writes, then replaces the high-water mark that reveals them.
  private void opened() {
    damage.retainTables(tables().keySet());
    lacksWrites = newest() < requireNonNull(recovery).acknowledged().sequence();
    if (lacksWrites) {
      damage.setMissing(0);
    }
    epoch = Epoch.of(directory, lacksWrites || recovery.hasDamagedLogs());
    lineage = Epoch.lineageOf(directory);
    mark = HighWaterMark.open(directory, new Mark(newest(), 0));
  }

  /// Stores the number of records.
  public void setRecordCount(long records) {
    writableMark().written(new Mark(newest(), records));
  }

  /// Opens a snapshot of an existing database for reading, also while the node is running.
  public static Database openReadOnly(StoreOptions options, DatabaseLayout layout) {
    return openReadOnly(options, layout, false);
  }

  /// @param holdsTables whether all tables stay open, so that they are readable after a deletion
  static Database openReadOnly(StoreOptions options, DatabaseLayout layout, boolean holdsTables) {
    RocksLibrary.load(options.directory());
    if (!DatabaseFiles.exist(options.directory())) {
      throw new StoreException("there is no database in " + options.directory());
    }
    DatabaseFiles.requireWhole(options.directory());
    Database database =
        checked(options, layout, null, holdsTables ? db -> db.setMaxOpenFiles(-1) : UNCHANGED);
    database.lineage = Epoch.lineageOf(options.directory());
    return database;
  }

  private static Database checked(
      StoreOptions options,
      DatabaseLayout layout,
      @Nullable LogRecovery recovery,
      Consumer<DBOptions> adjust) {
    DatabaseCheck check = new DatabaseCheck(options, layout);
    Database database;
    try {
      database = new Database(options, layout, recovery, adjust);
    } catch (RocksDBException e) {
      throw check.explain(e);
    }
    try {
      byte[] format = database.rocks.get(FORMAT_KEY);
      if (format == null && recovery != null) {
        database.writeFormat();
        // The format must be in a table: otherwise a database that loses its log would look like
        // one of another program.
        database.flush();
      } else {
        check.requireFormat(format);
      }
      return database;
    } catch (RocksDBException e) {
      database.close();
      throw check.explain(e);
    } catch (StoreException e) {
      database.close();
      throw e;
    }
  }

  private void writeFormat() throws RocksDBException {
    withRetries(() -> rocks.put(write, FORMAT_KEY, layout.formatBytes()));
  }

  public Path directory() {
    return directory;
  }

  public StoreOptions options() {
    return options;
  }

  DatabaseLayout layout() {
    return layout;
  }

  boolean isReadOnly() {
    return recovery == null;
  }

  public ColumnFamilyHandle handle(Family family) {
    return handles.get(family.ordinal() + 1);
  }

  public Damage damage() {
    return damage;
  }

  /// Returns the recovery state of the previous run's write-ahead logs.
  public LogRecovery recovery() {
    return requireNonNull(recovery);
  }

  /// Whether acknowledged writes of the last process are missing.
  public boolean lacksWrites() {
    return lacksWrites;
  }

  /// A number that changes after a restore, a repair, and any other way to lose writes.
  public int epoch() {
    return epoch;
  }

  /// A number that identifies this database until it is restored or is known to lack writes.
  public int lineage() {
    return lineage;
  }

  /// The column family with this number; null for RocksDB's default one.
  public @Nullable Family family(int number) {
    for (Family family : layout.families()) {
      if (handle(family).getID() == number) {
        return family;
      }
    }
    return null;
  }

  /// The sequence number of the newest write.
  public long newest() {
    return rocks.getLatestSequenceNumber();
  }

  /// Maps each live SST file to its column family.
  public Map<String, String> tables() {
    Map<String, String> tables = new TreeMap<>();
    for (LiveFileMetaData table : rocks.getLiveFilesMetaData()) {
      String column = new String(table.columnFamilyName(), StandardCharsets.US_ASCII);
      tables.put(table.fileName().substring(1), column);
    }
    return tables;
  }

  public byte @Nullable [] get(Family family, byte[] key) {
    try {
      return rocks.get(handle(family), point, key);
    } catch (RocksDBException e) {
      throw unreadable(e);
    }
  }

  /// Checks whether a failure is caused by a corrupt table.
  public void damaged(RocksDBException e) {
    tableDamage.check(e);
  }

  private StoreException unreadable(RocksDBException e) {
    tableDamage.check(e);
    String advice = TableFile.isDamage(e) ? "run " + Repair.command(directory) + ": " : "";
    return new StoreException("cannot read the database: " + advice + e.getMessage(), e);
  }

  /// The values of several keys, null for missing ones.
  public List<byte @Nullable []> getAll(Family family, List<byte[]> keys) {
    List<byte[]> values = new ArrayList<>(getReadable(family, keys));
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i) == null) {
        // Retry with a point lookup, since multi-get cannot distinguish a corrupt row from a
        // missing one.
        values.set(i, get(family, keys.get(i)));
      }
    }
    return values;
  }

  /// Reads the values of several keys, with null for both missing and unreadable ones.
  public List<byte @Nullable []> getReadable(Family family, List<byte[]> keys) {
    if (keys.isEmpty()) {
      return List.of();
    }
    try {
      return rocks.multiGetAsList(point, Collections.nCopies(keys.size(), handle(family)), keys);
    } catch (RocksDBException e) {
      throw unreadable(e);
    }
  }

  /// An iterator within a key prefix, which uses the bloom filters. The caller closes it.
  public RocksIterator within(Family family) {
    return checked(rocks.newIterator(handle(family), prefixed));
  }

  /// Returns at most `limit` keys from `from` up to, but not including, `end`. Both have the same
  /// key prefix. Unlike a plain iterator, it does not skip over the tombstones after `end`.
  public List<byte[]> keysBetween(Family family, byte[] from, byte[] end, int limit) {
    List<byte[]> keys = new ArrayList<>();
    try (Slice bound = new Slice(end);
        ReadOptions bounded = new ReadOptions(prefixed).setIterateUpperBound(bound);
        RocksIterator rows = checked(rocks.newIterator(handle(family), bounded))) {
      for (rows.seek(from); keys.size() < limit && rows.isValid(); rows.next()) {
        keys.add(rows.key());
      }
    }
    return keys;
  }

  /// An iterator over a column in key order. The caller closes it.
  public RocksIterator scan(Family family) {
    return checked(rocks.newIterator(handle(family), ordered));
  }

  /// Returns an iterator for a full scan, which does not fill the block cache.
  public RocksIterator scanOnce(Family family) {
    return checked(rocks.newIterator(handle(family), once));
  }

  private RocksIterator checked(RocksIterator rows) {
    return new CheckedIterator(rocks, rows, this::unreadable);
  }

  /// An iterator over a column including the rows of a batch.
  public RocksIterator scan(WriteBatchWithIndex batch, Family family) {
    RocksIterator written = rocks.newIterator(handle(family), ordered);
    return checked(batch.newIteratorWithBase(handle(family), written));
  }

  /// Writes a batch atomically.
  ///
  /// @param records the number of records after the write, 0 if not counted
  public void write(WriteBatch batch, long records) throws RocksDBException {
    try {
      withRetries(() -> rocks.write(write, batch));
    } catch (RocksDBException e) {
      tableDamage.check(e);
      throw e;
    }
    writableMark().written(new Mark(newest(), records));
  }

  /// Waits for room in the write buffers, but not forever. RocksDB itself would block indefinitely
  /// when the disk is full, and clients would never get a response.
  private static void withRetries(Write attempt) throws RocksDBException {
    long start = System.nanoTime();
    while (true) {
      try {
        attempt.run();
        return;
      } catch (RocksDBException e) {
        boolean stalled = e.getStatus() != null && e.getStatus().getCode() == Code.Incomplete;
        if (!stalled) {
          throw e;
        }
        if (System.nanoTime() - start > RETRY_TIMEOUT_NANOS) {
          throw new RocksDBException("the disk is full or too slow: " + e.getMessage());
        }
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }

  /// Writes a batch without updating the record count.
  public void write(WriteBatchWithIndex batch) throws RocksDBException {
    try {
      withRetries(() -> rocks.write(write, batch));
    } catch (RocksDBException e) {
      tableDamage.check(e);
      throw e;
    }
    writableMark().written(new Mark(newest(), 0));
  }

  /// The value of a key, including the rows of a batch.
  public byte @Nullable [] get(WriteBatchWithIndex batch, Family family, byte[] key)
      throws RocksDBException {
    return batch.getFromBatchAndDB(rocks, handle(family), point, key);
  }

  public byte @Nullable [] metadata(byte[] name) {
    try {
      return rocks.get(name);
    } catch (RocksDBException e) {
      throw new StoreException("cannot read: " + e.getMessage(), e);
    }
  }

  public void metadata(byte[] name, byte[] value) throws RocksDBException {
    withRetries(() -> rocks.put(write, name, value));
  }

  /// Deletes the keys from `begin` (inclusive) to `end` (exclusive).
  public void deleteRange(Family family, byte[] begin, byte[] end) throws RocksDBException {
    withRetries(() -> rocks.deleteRange(handle(family), write, begin, end));
  }

  /// Replaces a column family with an empty one, which also deletes its corrupt tables. No other
  /// thread may use the database meanwhile.
  public void recreate(Family family) throws RocksDBException {
    int index = family.ordinal() + 1;
    ColumnFamilyDescriptor descriptor = settings.columns(layout, Set.of()).get(index);
    rocks.dropColumnFamily(handles.get(index));
    handles.get(index).close();
    handles.set(index, rocks.createColumnFamily(descriptor));
    damage.retainTables(tables().keySet());
  }

  /// Writes and syncs an empty change; throws if the disk doesn't accept writes.
  void probe() throws RocksDBException {
    writeFormat();
    syncLog();
  }

  void syncLog() throws RocksDBException {
    long newest = newest();
    rocks.syncWal();
    writableMark().synced(newest);
  }

  /// Flushes the write buffers to tables.
  public void flush() throws RocksDBException {
    try (FlushOptions flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
      rocks.flush(flush, handles);
    }
  }

  /// Compacts all tables, which frees the space of deleted rows.
  public void compact() {
    try {
      flush();
      for (ColumnFamilyHandle handle : handles) {
        rocks.compactRange(handle);
      }
    } catch (RocksDBException e) {
      tableDamage.check(e);
      throw new StoreException("cannot compact: " + e.getMessage(), e);
    }
  }

  public RocksDB rocks() {
    return rocks;
  }

  /// A RocksDB property, summed over the column families.
  public long property(String name) {
    return handles.stream().mapToLong(handle -> property(handle, name)).sum();
  }

  /// A RocksDB property of a column family.
  public long property(Family family, String name) {
    return property(handle(family), name);
  }

  private long property(ColumnFamilyHandle handle, String name) {
    try {
      return rocks.getLongProperty(handle, name);
    } catch (RocksDBException e) {
      throw new StoreException("cannot read " + name, e);
    }
  }

  /// The size of tables and logs.
  public long diskBytes() {
    return property("rocksdb.live-sst-files-size") + property("rocksdb.cur-size-all-mem-tables");
  }

  public long cacheUsage() {
    return settings.cache().getUsage();
  }

  /// Flushes and closes the database, so that the next start needs no WAL replay.
  @Override
  public void close() {
    if (mark != null) {
      try {
        flush();
      } catch (RocksDBException e) {
        LOG.warn(
            "the newest records could not be flushed and stay in the log until the next start: {}",
            e.getMessage());
      }
    }
    kill();
  }

  /// Closes the database without flushing, to simulate a crash.
  public void kill() {
    if (mark != null) {
      mark.close();
    }
    handles.forEach(ColumnFamilyHandle::close);
    rocks.close();
    settings.close();
  }

  private HighWaterMark writableMark() {
    return requireNonNull(mark, "the database is read-only");
  }
}
