package dev.parley.node.store.db;

import dev.parley.node.store.db.HighWaterMark.Mark;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Recovers more than RocksDB from damaged write-ahead logs. RocksDB reads a log up to the first
/// damage and deletes the rest; this keeps copies of such logs, and knows which writes were
/// acknowledged.
public final class LogRecovery {

  private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

  /// The folder with logs that were not recovered yet; it is renamed afterwards.
  private static final String UNREAD = "damaged-logs";

  private final Path unread;
  private final Mark acknowledged;
  private long next;
  private boolean gap;

  /// The length of the newest log up to its first damage.
  private long soundLength;

  private LogRecovery(Path directory) {
    unread = directory.resolve(UNREAD);
    acknowledged = HighWaterMark.read(directory);
  }

  /// Inspects the write-ahead logs, and preserves corrupt ones. Must be called before RocksDB opens
  /// the directory.
  static LogRecovery prepare(Path directory) {
    LogRecovery recovery = new LogRecovery(directory);
    List<Path> logs = DatabaseFiles.of(directory, DatabaseFiles.LOG);
    try {
      if (recovery.continueAfterDamage(logs)) {
        recovery.keep(logs);
      }
      if (!logs.isEmpty()) {
        recovery.truncateAtDamage(directory, logs.getLast());
      }
    } catch (IOException e) {
      throw new StoreException("cannot read the log in " + directory + ": " + e, e);
    }
    return recovery;
  }

  /// Truncates the newest log at its first damage. RocksDB 11 ignores the rest as well, but some
  /// kinds of random data at the end, as after a power failure, make it hang.
  private void truncateAtDamage(Path directory, Path log) throws IOException {
    boolean isSound = !Files.exists(log) || soundLength == Files.size(log);
    if (isSound || HighWaterMark.isOpenHere(directory)) {
      return;
    }
    try (FileChannel other =
            FileChannel.open(
                directory.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock alone = other.tryLock();
        FileChannel cut = FileChannel.open(log, StandardOpenOption.WRITE)) {
      // Truncate only under the lock, since another process may otherwise be appending.
      if (alone != null) {
        cut.truncate(WalFile.read(log, _ -> {}).soundLength());
      }
    }
  }

  private boolean continueAfterDamage(List<Path> logs) throws IOException {
    for (Path log : logs) {
      try {
        WalFile.Condition condition = WalFile.read(log, this::follow);
        gap |= condition.isDamaged();
        soundLength = condition.soundLength();
      } catch (NoSuchFileException e) {
        LOG.debug("a log was deleted, so another process has the database open", e);
      }
    }
    return gap;
  }

  private void follow(LogBatch batch) {
    gap |= next != 0 && batch.sequence() != next;
    next = batch.sequence() + batch.count();
  }

  private void keep(List<Path> logs) throws IOException {
    LOG.error("the database's log is damaged; a copy is kept in {}", unread);
    Files.createDirectories(unread);
    for (Path log : logs) {
      Files.copy(
          log, unread.resolve(log.getFileName().toString()), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /// All logs of a database, oldest first.
  static List<Path> logs(Path directory) {
    List<Path> logs =
        new ArrayList<>(DatabaseFiles.of(directory.resolve(UNREAD), DatabaseFiles.LOG));
    logs.addAll(DatabaseFiles.of(directory, DatabaseFiles.LOG));
    return logs;
  }

  /// Whether logs were damaged before their end, and are not recovered yet.
  boolean hasDamagedLogs() {
    return Files.exists(unread);
  }

  /// Returns the last acknowledged write, which the database must contain at startup.
  public Mark acknowledged() {
    return acknowledged;
  }

  /// Passes all readable batches of corrupt logs to the listener, also those that the database has.
  /// They must be written before [#finish], so that a crash in between loses nothing.
  ///
  /// @return whether there are any logs
  public boolean each(Consumer<LogBatch> listener) {
    List<Path> logs = DatabaseFiles.of(unread, DatabaseFiles.LOG);
    for (Path log : logs) {
      try {
        WalFile.read(log, listener);
      } catch (IOException e) {
        throw new StoreException("cannot read " + log + ": " + e, e);
      }
    }
    return !logs.isEmpty();
  }

  /// Renames the folder of corrupt logs, which are kept for analysis.
  public void finish() {
    try {
      int number = 1;
      while (Files.exists(unread.resolveSibling(UNREAD + "-" + number))) {
        number++;
      }
      Files.move(unread, unread.resolveSibling(UNREAD + "-" + number));
    } catch (IOException e) {
      throw new StoreException("cannot rename " + unread + ": " + e, e);
    }
  }
}
