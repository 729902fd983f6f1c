package dev.parley.node.store.db;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The directory of a database, as a command sees it while a node may be running.
public final class DatabaseDirectory {

  private static final int SNAPSHOT_ATTEMPTS = 20;

  private DatabaseDirectory() {}

  /// Throws unless there is a database, or remains of one.
  public static void requireDatabase(Path directory) {
    Path data = requireNonNull(directory.toAbsolutePath().getParent());
    if (Files.isDirectory(data) && !Files.isExecutable(data)) {
      throw new StoreException("cannot read " + data + ": run this as the user of the node");
    }
    if (!DatabaseFiles.exist(directory)) {
      throw new StoreException("there is no database in " + directory);
    }
  }

  /// Whether any process has the database open for writing.
  public static boolean isInUse(Path directory) {
    try {
      return HighWaterMark.isOpenHere(directory) || DatabaseLock.isHeldElsewhere(directory);
    } catch (IOException e) {
      throw new StoreException("cannot read the directory " + directory + ": " + e, e);
    }
  }

  /// Returns the total size of the database's files.
  public static long bytes(Path directory) {
    File[] files = directory.toFile().listFiles();
    return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
  }

  /// Opens a read-only snapshot, which stays readable whatever a running node writes or deletes. It
  /// creates no file.
  public static Database openSnapshot(StoreOptions options, DatabaseLayout layout) {
    Path directory = options.directory();
    requireDatabase(directory);
    long acknowledged = HighWaterMark.read(directory).sequence();
    Database database = openWhileRunning(options, layout);
    if (database.newest() < acknowledged) {
      database.close();
      throw DatabaseFiles.lacksWrites(directory);
    }
    return database;
  }

  private static Database openWhileRunning(StoreOptions options, DatabaseLayout layout) {
    Path directory = options.directory();
    for (int attempt = 0; attempt < SNAPSHOT_ATTEMPTS; attempt++) {
      List<Path> logs = DatabaseFiles.of(directory, DatabaseFiles.LOG);
      List<Path> tables = DatabaseFiles.of(directory, DatabaseFiles.TABLE);
      try {
        Database database = Database.openReadOnly(options, layout, true);
        // Retry if the node has deleted a write-ahead log meanwhile, which could leave a gap in the
        // writes.
        if (logs.stream().allMatch(Files::exists)) {
          return database;
        }
        database.close();
      } catch (StoreException e) {
        if (Stream.concat(logs.stream(), tables.stream()).allMatch(Files::exists)) {
          throw e;
        }
      }
    }
    throw new StoreException(
        "the node replaces the files in " + directory + " too fast; try again");
  }
}
