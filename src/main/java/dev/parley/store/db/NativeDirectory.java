package dev.parley.store.db;

import dev.parley.base.DiskSpace;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;

/**
 * A temporary directory into which native libraries are unpacked, since the system loads them from
 * files only. It is deleted when they are loaded. If the process is killed before, the next one
 * deletes it.
 */
public final class NativeDirectory implements AutoCloseable {

  static final String PREFIX = "parley-native-";

  private static final String LOCK = "lock";

  /** Twice the size of all libraries. */
  private static final long NEEDED_BYTES = 32L << 20;

  /** The minimum age to delete one: a newer one may belong to a process that will lock it. */
  private static final Duration ABANDONED = Duration.ofMinutes(1);

  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private final Path path;
  private final FileChannel lock;

  private NativeDirectory(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  /**
   * Creates a directory.
   *
   * @throws IOException if libraries can't be loaded from there, with an explanation for the
   *     operator
   */
  public static NativeDirectory in(Path parent) throws IOException {
    if (!Files.isWritable(parent)) {
      throw new IOException(parent + " cannot be written to");
    }
    deleteAbandoned(parent);
    if (DiskSpace.isBelow(parent, NEEDED_BYTES)) {
      throw new IOException(parent + " is full");
    }
    Path path = create(parent);
    FileChannel lock = null;
    try {
      Path file = path.resolve(LOCK);
      lock = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
      lock.lock();
      if (!file.toFile().setExecutable(true) || !Files.isExecutable(file)) {
        throw new IOException(parent + " is mounted noexec");
      }
      return new NativeDirectory(path, lock);
    } catch (IOException e) {
      if (lock != null) {
        lock.close();
      }
      delete(path);
      throw e;
    }
  }

  /** Does not use the JDK's temporary names: their random generator slows down short commands. */
  private static Path create(Path parent) throws IOException {
    Path path = parent.resolve(PREFIX + ProcessHandle.current().pid() + "-" + System.nanoTime());
    boolean posix = parent.getFileSystem().supportedFileAttributeViews().contains("posix");
    return posix ? Files.createDirectory(path, OWNER_ONLY) : Files.createDirectory(path);
  }

  public Path path() {
    return path;
  }

  /** Deletes it; loaded libraries don't need their files. */
  @Override
  public void close() throws IOException {
    lock.close();
    delete(path);
  }

  private static void deleteAbandoned(Path parent) throws IOException {
    Instant young = Instant.now().minus(ABANDONED);
    try (DirectoryStream<Path> left = Files.newDirectoryStream(parent, PREFIX + "*")) {
      for (Path one : left) {
        if (Files.isReadable(one) && Files.getLastModifiedTime(one).toInstant().isBefore(young)) {
          deleteIfAbandoned(one);
        }
      }
    }
  }

  private static void deleteIfAbandoned(Path path) {
    Path file = path.resolve(LOCK);
    try (FileChannel channel =
            FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock free = channel.tryLock()) {
      if (free != null) {
        delete(path);
      }
    } catch (IOException | OverlappingFileLockException e) {
      // It belongs to another user, or is in use.
    }
  }

  private static void delete(Path path) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
    }
    Files.deleteIfExists(path);
  }
}
