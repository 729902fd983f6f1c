package dev.parley.client.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** An exclusive lock, across threads and processes, for changing the files of a directory. */
final class WriteLock {

  static final String FILE = "lock";

  private final Path directory;

  WriteLock(Path directory) {
    this.directory = directory;
  }

  /** Changes files. */
  interface Change {
    void run() throws IOException;
  }

  void run(Change change) {
    // The file lock excludes only other processes, not other threads.
    synchronized (WriteLock.class) {
      try {
        createDirectory();
        try (FileChannel channel =
            FileChannel.open(
                directory.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
          // Closing the channel releases the lock.
          channel.lock();
          change.run();
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Creates the directory. On POSIX systems only the owner can access it. */
  private void createDirectory() throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    boolean isPosix = directory.getFileSystem().supportedFileAttributeViews().contains("posix");
    FileAttribute<?>[] ownerOnly = {
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))
    };
    Files.createDirectories(directory, isPosix ? ownerOnly : new FileAttribute<?>[0]);
  }
}
