package dev.parley.node.store.db;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/// The lock file of RocksDB, which excludes other processes from a database that is not open.
record DatabaseLock(FileChannel channel) {

  static final String FILE = "LOCK";

  static DatabaseLock of(Path directory) {
    Path file = directory.resolve(FILE);
    try {
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      FileLock lock = tryLock(channel);
      if (lock == null) {
        channel.close();
        throw new StoreException(
            "another process uses the database in " + directory + ": stop it first");
      }
      return new DatabaseLock(channel);
    } catch (IOException e) {
      throw new StoreException("cannot lock " + file + ": " + e, e);
    }
  }

  /// Whether another process has the lock. Don't ask while this process has the database open: a
  /// process loses its lock on a file when it closes any channel to that file.
  static boolean isHeldElsewhere(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory.resolve(FILE))) {
      return channel.tryLock(0, Long.MAX_VALUE, true) == null;
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException _) {
      return null;
    }
  }

  void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new StoreException("cannot unlock the database: " + e, e);
    }
  }
}
