package dev.parley.client.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.Set;

/// Opens a file safely in a shared directory, where an attacker may have planted files or links.
/// The methods block.
final class OwnFile {

  private OwnFile() {}

  /// Creates the file, or reopens it if it passes [#isAt]; empty if a foreign file occupies the
  /// path.
  static Optional<FileChannel> open(Path path) throws IOException {
    try {
      return Optional.of(FileChannel.open(path, CREATE_NEW, READ, WRITE));
    } catch (FileAlreadyExistsException _) {
      return isAt(path) ? reopen(path) : Optional.empty();
    }
  }

  /// Opens an existing file, and then checks the path again against a race, since Java cannot query
  /// the owner of an open file.
  private static Optional<FileChannel> reopen(Path path) throws IOException {
    FileChannel channel = FileChannel.open(path, READ, WRITE, NOFOLLOW_LINKS);
    boolean isOwn = false;
    try {
      isOwn = isAt(path);
      return isOwn ? Optional.of(channel) : Optional.empty();
    } finally {
      if (!isOwn) {
        channel.close();
      }
    }
  }

  /// Whether this is a regular file of the user with one link, as far as the platform tells.
  static boolean isAt(Path path) throws IOException {
    Set<String> views = path.getFileSystem().supportedFileAttributeViews();
    try {
      return Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS).isRegularFile()
          && (!views.contains("unix")
              || Files.getAttribute(path, "unix:nlink", NOFOLLOW_LINKS).equals(1))
          && (!views.contains("owner") || hasOwnerOfNewFiles(path));
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  /// Compares a file's owner with that of a new probe file. That also works without a user name, or
  /// on a mount that maps users.
  private static boolean hasOwnerOfNewFiles(Path path) throws IOException {
    Path probe = Files.createTempFile(path.toAbsolutePath().getParent(), ".parley-", ".tmp");
    try {
      return Files.getOwner(path, NOFOLLOW_LINKS).equals(Files.getOwner(probe, NOFOLLOW_LINKS));
    } finally {
      Files.deleteIfExists(probe);
    }
  }
}
