package dev.parley.node.backup;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Creates files and directories that only their owner can read.
final class PrivateFiles {

  private PrivateFiles() {}

  /// Creates an owner-only directory and its missing parents.
  static void createDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory, only("rwx------", directory));
    }
  }

  static FileChannel create(Path file) throws IOException {
    createDirectory(requireNonNull(file.toAbsolutePath().getParent()));
    return open(file, StandardOpenOption.CREATE_NEW);
  }

  static void write(Path file, byte[] content) throws IOException {
    try (FileChannel channel = create(file)) {
      Channels.newOutputStream(channel).write(content);
      channel.force(true);
    }
  }

  /// Replaces a file atomically, without following symlinks, and assigns it to the owner of its
  /// directory.
  static void replace(Path file, byte[] content) throws IOException {
    Path temporary = file.resolveSibling("." + file.getFileName() + ".new");
    Files.deleteIfExists(temporary);
    write(temporary, content);
    Owner.of(requireNonNull(file.toAbsolutePath().getParent())).give(temporary);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /// Opens a file for writing.
  static FileChannel open(Path file, OpenOption creation) throws IOException {
    Set<OpenOption> options = Set.of(creation, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    return FileChannel.open(file, options, only("rw-------", file));
  }

  private static FileAttribute<?>[] only(String permissions, Path path) {
    return isPosix(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
