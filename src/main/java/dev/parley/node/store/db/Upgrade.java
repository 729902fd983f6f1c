package dev.parley.node.store.db;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings a database of an older format to the newest. The migrations change a checkpoint of it,
/// which then takes its place. The old database is never changed, and is kept for a week.
///
/// If the process dies, the next start begins again, or does the last rename.
public final class Upgrade {

  private static final Logger LOG = LoggerFactory.getLogger(Upgrade.class);

  private static final Duration KEPT_FOR = Duration.ofDays(7);

  private final StoreOptions options;
  private final DatabaseLayout layout;
  private final Replacement replacement;
  private final Path directory;

  Upgrade(StoreOptions options, DatabaseLayout layout) {
    this.options = options;
    this.layout = layout;
    this.replacement = Replacement.byUpgrade(options.directory());
    this.directory = replacement.database();
  }

  /// Deletes the old databases that upgrades have kept for long enough. A failure is logged.
  public static void deleteOldDatabases(Path database, Instant now) {
    try {
      for (Path kept : Replacement.byUpgrade(database).deleteKept(now.minus(KEPT_FOR))) {
        LOG.info("deleted {}, the database from before the upgrade", kept);
      }
    } catch (StoreException e) {
      LOG.warn("{}", e.getMessage());
    }
  }

  /// Does the last rename of an upgrade that was interrupted between its two renames.
  void finishInterrupted() {
    if (replacement.isHalfSwapped()) {
      logDone(replacement.swap());
    }
  }

  /// Upgrades the database. Returns false if no migration applies to its format.
  boolean runIfNeeded() {
    DatabaseCheck check = new DatabaseCheck(options, layout);
    if (layout.migrations().isEmpty() || layout.migrationsFrom(check.storedFormat()).isEmpty()) {
      return false;
    }
    DatabaseLock lock = DatabaseLock.of(directory);
    try {
      // Check the format again under the lock: another process may have upgraded the database
      // meanwhile.
      List<Migration> migrations = layout.migrationsFrom(check.storedFormat());
      if (!migrations.isEmpty()) {
        run(check.storedLayout(migrations.getFirst().from()), migrations);
      }
      return true;
    } finally {
      lock.close();
    }
  }

  private void run(DatabaseLayout stored, List<Migration> migrations) {
    long acknowledged = HighWaterMark.read(directory).sequence();
    new DatabaseCheck(options, stored).requireAllTables(acknowledged);
    replacement.requireSwap();
    LOG.info(
        "upgrading the database in {} from format {} to {}; it is safe to interrupt this",
        directory,
        stored.format(),
        layout.format());
    // The old version may have run again since an interrupted upgrade, so its result is stale.
    replacement.clear();
    try {
      copyToCheckpoint();
      migrate(stored, migrations, acknowledged);
      replacement.finish();
    } catch (IOException | RocksDBException | RuntimeException e) {
      replacement.clear();
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "cannot upgrade the database in %s from format %d: %s. It is unchanged, so the previous"
                  + " version of Parley can still use it",
              directory,
              stored.format(),
              e instanceof RocksDBException ? e.getMessage() : e),
          e);
    }
    logDone(replacement.swap());
  }

  /// Creates the checkpoint to migrate. Tables are immutable, so they are hard-linked.
  private void copyToCheckpoint() throws IOException {
    Path checkpoint = Files.createDirectory(replacement.unfinished());
    List<Path> files;
    try (Stream<Path> all = Files.list(directory)) {
      files = all.filter(Files::isRegularFile).toList();
    }
    for (Path file : files) {
      String name = file.getFileName().toString();
      if (DatabaseFiles.TABLE.matcher(name).matches()) {
        linkOrCopy(file, checkpoint.resolve(name));
      } else if (!name.equals(DatabaseLock.FILE)) { // Closing that file would release the lock.
        Files.copy(file, checkpoint.resolve(name));
      }
    }
  }

  private static void linkOrCopy(Path table, Path target) throws IOException {
    try {
      Files.createLink(target, table);
    } catch (UnsupportedOperationException | FileSystemException noLinks) {
      Files.copy(table, target);
      try (FileChannel copy = FileChannel.open(target, StandardOpenOption.WRITE)) {
        copy.force(true);
      }
    }
  }

  private void migrate(DatabaseLayout stored, List<Migration> migrations, long acknowledged)
      throws RocksDBException {
    Path checkpoint = replacement.unfinished();
    try (MigratingDatabase database =
        new MigratingDatabase(options.in(checkpoint), stored, layout)) {
      // Detect lost WAL writes now, since the migration's own writes would mask them.
      if (database.newestWrite() < acknowledged) {
        Damage.load(checkpoint, false).setMissing(0);
      }
      for (Migration migration : migrations) {
        LOG.info("upgrading to format {}: {}", migration.from() + 1, migration.purpose());
        migration.step().apply(database);
      }
      database.finish();
    }
  }

  private void logDone(Path kept) {
    LOG.info(
        "the database is upgraded. The old one is kept in {} for {} days; you may delete it sooner",
        kept,
        KEPT_FOR.toDays());
  }
}
