package dev.parley.base;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/// Files that only their owner can read. They are written atomically and synced to the disk.
public final class SecretFile {

  private static final Set<PosixFilePermission> OWNER_ONLY =
      EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

  public interface Content {
    void writeTo(FileChannel channel) throws IOException;
  }

  private SecretFile() {}

  /// Creates a file; throws [FileAlreadyExistsException] if it exists.
  public static void create(Path file, byte[] content) throws IOException {
    Path directory = requireNonNull(file.toAbsolutePath().getParent());
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
    }
    Path temporary = createTemporary(file);
    try {
      write(temporary, bytes(content));
      publish(temporary, file);
    } finally {
      Files.deleteIfExists(temporary);
    }
    makeNameDurable(directory);
  }

  /// Creates or replaces a file. The caller ensures that it has one writer at a time.
  public static void replace(Path file, byte[] content) throws IOException {
    replace(file, bytes(content));
  }

  /// Atomically creates or replaces a file with streamed content. Requires a single writer.
  public static void replace(Path file, Content content) throws IOException {
    // The temporary file has a fixed name, so that crashes leave at most one behind.
    Path temporary = file.resolveSibling("." + file.getFileName() + ".new");
    Files.deleteIfExists(temporary);
    replaceWith(createEmpty(temporary), file, content);
  }

  /// Atomically replaces a file that may have concurrent writers. The last one to finish wins.
  public static void replaceConcurrently(Path file, Content content) throws IOException {
    Path temporary = createTemporary(file);
    // The temporary file has a random name, so no later writer would clean it up after Ctrl-C.
    temporary.toFile().deleteOnExit();
    replaceWith(temporary, file, content);
  }

  private static void replaceWith(Path temporary, Path file, Content content) throws IOException {
    try {
      write(temporary, content);
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
    makeNameDurable(requireNonNull(file.toAbsolutePath().getParent()));
  }

  /// Creates a temporary file beside the target. On POSIX systems, only the owner can read it.
  private static Path createTemporary(Path file) throws IOException {
    return Files.createTempFile(
        file.toAbsolutePath().getParent(), "." + file.getFileName(), ".new");
  }

  private static Path createEmpty(Path file) throws IOException {
    return hasPermissions(file)
        ? Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY))
        : Files.createFile(file);
  }

  private static Content bytes(byte[] bytes) {
    return channel -> Channels.newOutputStream(channel).write(bytes);
  }

  private static void write(Path file, Content content) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
      content.writeTo(channel);
      channel.force(true);
    }
  }

  /// Gives a temporary file its final name by a hard link. Unlike a move, a link fails if the name
  /// exists, even in a race with another process.
  private static void publish(Path temporary, Path file) throws IOException {
    try {
      Files.createLink(file, temporary);
    } catch (FileAlreadyExistsException e) {
      throw e;
    } catch (UnsupportedOperationException | FileSystemException _) {
      Files.move(temporary, file);
    }
  }

  /// Syncs the directory, so that the file survives a power failure.
  private static void makeNameDurable(Path directory) {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    } catch (IOException _) {
      // Windows cannot open a directory, so it cannot be synced there.
    }
  }

  public static byte[] read(Path file, int maxLength) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(maxLength + 1);
      if (content.length > maxLength) {
        throw new MalformedException(file + " is too large for a key file");
      }
      return content;
    }
  }

  /// Whether anybody but the owner may read or write the file, as far as the system can tell.
  public static boolean isOpenToOthers(Path file) throws IOException {
    return hasPermissions(file) && !OWNER_ONLY.containsAll(Files.getPosixFilePermissions(file));
  }

  private static boolean hasPermissions(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
