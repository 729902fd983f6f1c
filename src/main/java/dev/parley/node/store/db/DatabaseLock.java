package dev.parley.node.store.db;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The lock file of RocksDB, which excludes other processes from a database that is not open. */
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

  private static FileLock tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException e) {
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
