package dev.parley.node.store.db;

import dev.parley.base.DiskSpace;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/// A temporary directory into which native libraries are unpacked, since the system loads them from
/// files only. It is deleted when they are loaded.
public final class NativeDirectory implements AutoCloseable {

  private static final String PREFIX = "parley-native-";
  private static final String ROOT = "root";

  /// The free space required for unpacking: twice the size of all native libraries.
  private static final long NEEDED_BYTES = 32L << 20;

  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private final Path path;

  private NativeDirectory(Path path) {
    this.path = path;
  }

  /// Creates a directory.
  ///
  /// @throws IOException if libraries can't be loaded from there, with an explanation for the
  ///   operator
  public static NativeDirectory in(Path parent) throws IOException {
    if (!Files.isWritable(parent)) {
      throw new IOException(parent + " cannot be written to");
    }
    // Prevents privilege escalation: the directory's owner could swap the library that root loads.
    if (ROOT.equals(System.getProperty("user.name"))
        && !ROOT.equals(Files.getOwner(parent).getName())) {
      throw new IOException(parent + " belongs to another user, as whom this would work");
    }
    if (DiskSpace.isBelow(parent, NEEDED_BYTES)) {
      throw new IOException(parent + " is full");
    }
    Path path = create(parent);
    try {
      Path file = Files.createFile(path.resolve("probe"));
      if (!file.toFile().setExecutable(true) || !Files.isExecutable(file)) {
        throw new IOException(parent + " is mounted noexec");
      }
      return new NativeDirectory(path);
    } catch (IOException e) {
      delete(path);
      throw e;
    }
  }

  /// Creates a temporary directory without the JDK's name generator, whose initialization slows
  /// down short commands.
  private static Path create(Path parent) throws IOException {
    Path path = parent.resolve(PREFIX + ProcessHandle.current().pid() + "-" + System.nanoTime());
    boolean posix = parent.getFileSystem().supportedFileAttributeViews().contains("posix");
    return posix ? Files.createDirectory(path, OWNER_ONLY) : Files.createDirectory(path);
  }

  public Path path() {
    return path;
  }

  /// Deletes the directory; loaded libraries no longer need their files.
  @Override
  public void close() throws IOException {
    delete(path);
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
