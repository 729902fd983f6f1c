package dev.parley.node.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists, syncs, locks and deletes directories. No method follows a link inside of one.
final class Directories {

  private Directories() {}

  static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }

  /// Deletes a file, or a directory recursively.
  static void delete(Path path) throws IOException {
    // An empty directory of another user can be deleted, but not listed.
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(path)) {
      for (Path entry : list(path)) {
        delete(entry);
      }
    }
    Files.deleteIfExists(path);
  }

  /// Fsyncs a directory tree, so that its entries survive a power failure.
  static void syncAll(Path directory) throws IOException {
    for (Path entry : list(directory)) {
      if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
        syncAll(entry);
      }
    }
    sync(directory);
  }

  static void sync(Path directory) {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    } catch (IOException _) {
      // Windows and some network file systems cannot sync a directory.
    }
  }

  /// Acquires a file lock until the channel is closed; returns null if the lock is already held.
  static @Nullable FileChannel tryLock(Path file) throws IOException {
    FileChannel channel = PrivateFiles.open(file, StandardOpenOption.CREATE);
    boolean isLocked = false;
    try {
      isLocked = channel.tryLock() != null;
    } catch (OverlappingFileLockException byThisProcess) {
      return null;
    } finally {
      if (!isLocked) {
        channel.close();
      }
    }
    return isLocked ? channel : null;
  }
}
