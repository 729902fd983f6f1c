package dev.parley.node.backup;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import org.jspecify.annotations.Nullable;

/// The user and the group of a file.
///
/// @param user null to leave the files to the user of this process
record Owner(@Nullable UserPrincipal user, @Nullable GroupPrincipal group) {

  private static final Owner THIS_PROCESS = new Owner(null, null);

  static Owner of(Path path) throws IOException {
    if (!PrivateFiles.isPosix(path)) {
      return THIS_PROCESS;
    }
    PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
    return new Owner(attributes.owner(), attributes.group());
  }

  /// Parses the output of [#name]. Falls back to this process's owner if the user does not exist.
  static Owner named(String name, Path path) {
    String[] parts = name.split(":");
    if (parts.length != 2 || !PrivateFiles.isPosix(path)) {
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
    return user == null ? "" : user.getName() + ":" + requireNonNull(group).getName();
  }

  boolean owns(Path path, LinkOption... options) throws IOException {
    return user == null || user.equals(Files.getOwner(path, options));
  }

  /// Changes the owner of a tree recursively. No other user must be able to modify it meanwhile.
  void giveAll(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (Path entry : Directories.list(path)) {
        giveAll(entry);
      }
    }
    give(path);
  }

  void give(Path path) throws IOException {
    if (user == null || !PrivateFiles.isPosix(path)) {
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
      // Only root may change a file's owner, and not on every file system.
    }
  }
}
