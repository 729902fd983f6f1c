package dev.parley.node.store.db;

import dev.parley.base.DiskSpace;
import dev.parley.node.store.db.DatabaseLayout.Family;
import dev.parley.node.store.db.HighWaterMark.Mark;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.rocksdb.RocksDBException;

/// Builds a new database from all readable data of a damaged one, which is kept. It reads tables
/// and logs one by one, so it needs neither CURRENT nor a manifest. Only for a process that has no
/// database open.
///
/// The new database is built next to the old one, and replaces it at the end with two renames. If a
/// repair is interrupted, the next one starts again, or does the second rename.
public final class Repair {

  /// The needed disk space, relative to the old database, with room for compactions.
  private static final double SPACE = 1.5;

  private final StoreOptions options;
  private final DatabaseLayout layout;
  private final Function<Database, Salvage> rescueInto;
  private final Consumer<String> out;
  private final Path directory;
  private final Replacement paths;

  /// Column families by their number in the log. Tables give the numbers; the default is enum
  /// order.
  private final Map<Integer, Family> families = new HashMap<>();

  /// Whether records may be lost, because unreadable parts may have contained some.
  private boolean lossy;

  private Repair(
      StoreOptions options,
      DatabaseLayout layout,
      Function<Database, Salvage> rescueInto,
      Consumer<String> out) {
    this.options = options;
    this.layout = layout;
    this.rescueInto = rescueInto;
    this.out = out;
    this.paths = Replacement.byRepair(options.directory());
    this.directory = paths.database();
    layout.families().forEach(family -> families.put(family.ordinal() + 1, family));
  }

  /// The repair command, for messages to the operator.
  public static String command(Path database) {
    Path data = database.toAbsolutePath().getParent();
    return "`parley repair --data " + (data == null ? database : data) + "`";
  }

  /// Repairs a database.
  ///
  /// @param rescueInto creates the [Salvage] that fills the new database
  /// @param always repair even without damage, to create all indexes again
  /// @param out receives a report
  /// @return whether a new database was built
  public static boolean database(
      StoreOptions options,
      DatabaseLayout layout,
      Function<Database, Salvage> rescueInto,
      boolean always,
      Consumer<String> out) {
    return new Repair(options, layout, rescueInto, out).run(always);
  }

  /// Whether there is a database, or remains of one.
  public static boolean isPossible(Path database) {
    return DatabaseFiles.exist(database)
        || Files.exists(Replacement.byRepair(database).finished())
        || Replacement.byUpgrade(database).isHalfSwapped();
  }

  /// Removes the warning that records are missing.
  public static void acceptLoss(Path database) {
    DatabaseLock lock = DatabaseLock.of(database);
    try {
      Damage.load(database, false).setComplete();
    } finally {
      lock.close();
    }
  }

  private boolean run(boolean always) {
    RocksLibrary.load(directory);
    if (Files.exists(paths.finished())) {
      out.accept("an interrupted repair was finished");
      swap();
      return true;
    }
    new Upgrade(options, layout).finishInterrupted();
    if (!DatabaseFiles.exist(directory)) {
      throw new StoreException("there is no database in " + directory);
    }
    DatabaseLock lock = DatabaseLock.of(directory);
    try {
      boolean damaged = inspect();
      if (!damaged && !always) {
        out.accept("no damage was found in " + directory + ": it stays as it is");
        return false;
      }
      requireOwnFormat();
      paths.requireSwap();
      requireSpace();
      build();
      swap();
      return true;
    } finally {
      lock.close();
    }
  }

  /// Reports all damage; true if there is any.
  private boolean inspect() {
    boolean damaged = false;
    for (Path table : DatabaseFiles.of(directory, DatabaseFiles.TABLE)) {
      try {
        TableFile.verify(table);
      } catch (RocksDBException e) {
        out.accept("damaged: " + table.getFileName() + ": " + e.getMessage());
        damaged = true;
      }
    }
    try {
      DatabaseFiles.requireWhole(directory);
      Mark acknowledged = HighWaterMark.read(directory);
      new DatabaseCheck(options, layout).requireAllTables(acknowledged.sequence());
    } catch (StoreException e) {
      if (e.defect() == null) {
        throw e;
      }
      out.accept("damaged: " + e.defect());
      damaged = true;
    }
    return damaged;
  }

  /// Rejects a database of another format, whose rows would be misread. The format is read from the
  /// SST files, since the manifest may be lost.
  private void requireOwnFormat() {
    SortedSet<Integer> formats = new TreeSet<>();
    for (Path file : DatabaseFiles.of(directory, DatabaseFiles.TABLE)) {
      try (TableFile table = TableFile.open(file)) {
        if (table.columnNumber() == 0) {
          table.each((key, value) -> {
            if (Arrays.equals(key, Database.FORMAT_KEY)) {
              formats.add(new BigInteger(1, value).intValue());
            }
          });
        }
      } catch (RocksDBException unreadable) {
        // An unreadable table is reported later, during salvage.
      }
    }
    if (!formats.isEmpty() && formats.last() != layout.format()) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "the database in %s has format %d, and this version repairs only format %d: repair it"
                  + " with the version that wrote it, or restore a backup",
              directory,
              formats.last(),
              layout.format()));
    }
  }

  private void requireSpace() {
    long size =
        DatabaseFiles.size(DatabaseFiles.of(directory, DatabaseFiles.TABLE))
            + DatabaseFiles.size(DatabaseFiles.of(directory, DatabaseFiles.LOG));
    long needed = (long) (size * SPACE) + options.minFreeDiskBytes();
    long free = DiskSpace.free(directory).orElse(needed);
    if (free < needed) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "the repair writes a new database beside the old one: it needs %d MiB, %d MiB are free",
              needed >> 20,
              free >> 20));
    }
  }

  private void build() {
    paths.clear();
    try {
      fill();
      paths.finish();
    } catch (RuntimeException e) {
      // Free the space: the disk may be full.
      paths.clear();
      throw e;
    }
  }

  private void fill() {
    Mark acknowledged = HighWaterMark.read(directory);
    StoreOptions fresh = options.in(paths.unfinished());
    try (Database database = Database.open(fresh, layout)) {
      long records;
      try (Salvage rescue = rescueInto.apply(database)) {
        DatabaseFiles.of(directory, DatabaseFiles.TABLE).forEach(table -> read(table, rescue));
        readLogs(rescue);
        rescue.write();
        records = rescue.count();
        out.accept("rescued: " + rescue.summary());
      }
      long missing = Math.max(0, acknowledged.records() - records);
      if (lossy || missing > 0) {
        database.damage().setMissing(missing);
        database.damage().warnings().forEach(warning -> out.accept(warning.detail()));
      }
      database.setRecordCount(records);
    }
  }

  private void read(Path file, Salvage rescue) {
    try (TableFile table = TableFile.open(file)) {
      Family family = layout.family(table.column());
      if (family == null) {
        return;
      }
      families.put(table.columnNumber(), family);
      if (rescue.needs(family)) {
        int damages = table.each((key, value) -> rescue.row(family, key, value));
        lossy |= damages > 0;
      }
    } catch (RocksDBException _) {
      out.accept("nothing can be read from " + file.getFileName());
      lossy = true;
    }
  }

  private void readLogs(Salvage rescue) {
    for (Path log : LogRecovery.logs(directory)) {
      try {
        if (WalFile.read(log, batch -> rescue.batch(batch, families::get)).isDamaged()) {
          out.accept("damaged: " + log.getFileName());
          lossy = true;
        }
      } catch (IOException e) {
        throw new StoreException("cannot read " + log + ": " + e, e);
      }
    }
  }

  private void swap() {
    out.accept("the damaged database is kept in " + paths.swap());
  }
}
