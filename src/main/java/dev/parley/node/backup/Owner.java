package dev.parley.node.backup;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.Set;

/**
 * Creates files that only their owner can read, and gives them to a user. So a command that root
 * runs leaves nothing that the node cannot read or delete.
 *
 * @param user null to leave the files to the user of this process
 */
record Owner(UserPrincipal user, GroupPrincipal group) {

  static final Owner THIS_PROCESS = new Owner(null, null);

  static Owner of(Path path) throws IOException {
    if (!isPosix(path)) {
      return THIS_PROCESS;
    }
    PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
    return new Owner(attributes.owner(), attributes.group());
  }

  /** Reads what {@link #name} wrote; this process if the machine has no such user. */
  static Owner named(String name, Path path) {
    String[] parts = name.split(":");
    if (parts.length != 2 || !isPosix(path)) {
      return THIS_PROCESS;
    }
    try {
      UserPrincipalLookupService names = path.getFileSystem().getUserPrincipalLookupService();
      return new Owner(
          names.lookupPrincipalByName(parts[0]), names.lookupPrincipalByGroupName(parts[1]));
    } catch (IOException unknown) {
      return THIS_PROCESS;
    }
  }

  String name() {
    return user == null ? "" : user.getName() + ":" + group.getName();
  }

  boolean owns(Path path) throws IOException {
    return user == null || user.equals(Files.getOwner(path));
  }

  /** Also creates missing parents. */
  void createDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      createDirectory(directory.toAbsolutePath().getParent());
      give(Files.createDirectory(directory, only("rwx------", directory)));
    }
  }

  FileChannel createFile(Path file) throws IOException {
    createDirectory(file.toAbsolutePath().getParent());
    return open(file, StandardOpenOption.CREATE_NEW);
  }

  void write(Path file, byte[] content) throws IOException {
    try (FileChannel channel = createFile(file)) {
      Channels.newOutputStream(channel).write(content);
      channel.force(true);
    }
  }

  /** Opens a file for writing. */
  FileChannel open(Path file, OpenOption creation) throws IOException {
    Set<OpenOption> options = Set.of(creation, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    FileChannel channel = FileChannel.open(file, options, only("rw-------", file));
    try {
      give(file);
      return channel;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  void give(Path path) throws IOException {
    if (user == null || !isPosix(path)) {
      return;
    }
    PosixFileAttributeView view =
        Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    try {
      if (!view.getOwner().equals(user)) {
        view.setOwner(user);
        view.setGroup(group);
      }
    } catch (FileSystemException notPermitted) {
      // Only root may give files away, and not on every file system.
    }
  }

  private static FileAttribute<?>[] only(String permissions, Path path) {
    return isPosix(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  private static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
