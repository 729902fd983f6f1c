package dev.parley.node.backup;

import static java.util.Objects.requireNonNull;

import dev.parley.base.DiskSpace;
import dev.parley.base.Sizes;
import dev.parley.node.backup.Manifest.Entry;
import dev.parley.node.config.NodeFiles;
import dev.parley.node.files.FileDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Restores a backup, saved keys or both into a new or empty data directory. The files are
/// collected in a folder inside of it, because a mount point cannot be replaced. No node starts
/// while that folder exists.
///
/// Root cannot do this as the directory's owner, who may not be allowed to read the backup. It
/// takes the directory until the end, so that the owner cannot redirect its writes with links.
public final class Restore {

  private static final String ROOT = "root";
  private static final Set<String> IGNORED = Set.of(NodeFiles.RESTORE_MARKER, "lost+found");

  /// The backup and its manifest are null if only the keys are restored.
  private final @Nullable Backup backup;

  private final @Nullable Manifest manifest;

  private final @Nullable RecoveryKeys keys;

  private final Path data;
  private final Path unfinished;

  private Restore(@Nullable Backup backup, @Nullable RecoveryKeys keys, Path data) {
    this.backup = backup;
    this.manifest = backup == null ? null : backup.manifest();
    this.keys = keys;
    this.data = data;
    this.unfinished = data.resolve(NodeFiles.RESTORE_MARKER);
  }

  /// Restores a data directory, verifying each file as it is copied. A failure leaves the directory
  /// empty.
  ///
  /// @param backup null to restore only the keys, and sync the records from peers
  /// @param keys null to restore only the backup
  public static void run(
      @Nullable Backup backup, @Nullable RecoveryKeys keys, Path data, BackupProgress progress) {
    Restore restore = new Restore(backup, keys, data);
    restore.requireSameNode();
    try {
      restore.run(progress);

    } catch (IOException e) {
      throw new BackupException("cannot restore to " + data, e);
    }
  }

  private void requireSameNode() {
    if (backup != null
        && keys != null
        && !requireNonNull(manifest).node().equals(keys.node().peerId().toString())) {
      throw new BackupException(
          String.format(
              Locale.ROOT,
              "backup %s is of another node than the keys. If that other node runs, leave out --from:"
                  + " it brings all records",
              backup.name()));
    }
  }

  private void run(BackupProgress progress) throws IOException {
    if (!Files.exists(data)) {
      Path parent = requireNonNull(data.toAbsolutePath().getParent());
      if (!Files.isDirectory(parent)) {
        throw new BackupException(
            "there is no directory " + parent + ": create it, or mount its disk");
      }
      PrivateFiles.createDirectory(data);
    }
    requireEmpty();
    Owner original = Owner.of(data);
    boolean isRoot = ROOT.equals(System.getProperty("user.name"));
    if (isRoot) {
      takeDirectory(original);
    }
    // Every new mount point belongs to root, but few nodes run as root.
    boolean wasRoots = isRoot && original.name().startsWith(ROOT + ":");
    Owner heir = wasRoots && manifest != null ? Owner.named(manifest.owner(), data) : original;
    // An existing marker folder may be there to stop the node from creating a network, so it is
    // kept after a failure.
    boolean wasUnfinished = NodeFiles.hasUnfinishedRestore(data);
    PrivateFiles.createDirectory(unfinished);
    Path lockFile = unfinished.resolve("lock");
    try (FileChannel lock = Directories.tryLock(lockFile)) {
      if (lock == null) {
        throw new BackupException("another restore is being written to " + data);
      }
      Path files = Backup.data(unfinished);
      try {
        Directories.sync(data);
        Directories.delete(files);
        write(files, progress);
        requireEmpty();
      } catch (IOException | RuntimeException failure) {
        Directories.delete(wasUnfinished ? files : unfinished);
        original.give(data.toRealPath());
        throw failure;
      }
      heir.giveAll(files);
      for (Path entry : Directories.list(files)) {
        Files.move(entry, data.resolve(entry.getFileName()));
      }
      Files.delete(files);
      Directories.sync(data);
    }
    Files.delete(lockFile);
    heir.give(data.toRealPath());
    Files.delete(unfinished);
    Directories.sync(data);
  }

  private void takeDirectory(Owner original) throws IOException {
    Owner.named("0:0", data).give(data.toRealPath());
    try {
      Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
    } catch (FileSystemException | UnsupportedOperationException _) {
      // This file system has no permissions.
    }
    if (Files.exists(unfinished, LinkOption.NOFOLLOW_LINKS)
        && !Owner.of(data).owns(unfinished, LinkOption.NOFOLLOW_LINKS)) {
      original.give(data.toRealPath());
      throw new BackupException(
          unfinished + " belongs to another user: delete it, and run this again");
    }
  }

  private void requireEmpty() throws IOException {
    for (Path entry : Directories.list(data)) {
      if (!IGNORED.contains(entry.getFileName().toString())) {
        throw new BackupException(
            String.format(
                Locale.ROOT,
                "%s is not empty (it has %s), and a restore replaces nothing. Stop the node if it"
                    + " runs, and move the directory or its contents away",
                data,
                entry.getFileName()));
      }
    }
  }

  private void write(Path files, BackupProgress progress) throws IOException {
    if (backup == null) {
      requireNonNull(keys).writeNode(files);
    } else {
      copy(backup, files, progress);
    }
    if (keys != null) {
      keys.writeRootKey(files);
      keys.noteAsSaved(files);
    }
    Directories.syncAll(files);
  }

  private void copy(Backup backup, Path files, BackupProgress progress) throws IOException {
    if (DiskSpace.isBelow(data, requireNonNull(manifest).bytes())) {
      throw new BackupException(
          String.format(
              Locale.ROOT,
              "not enough space in %s: the backup has %s, and %s are free",
              data,
              Sizes.text(manifest.bytes()),
              Sizes.text(DiskSpace.free(data).orElse(0))));
    }
    Transfer transfer = new Transfer(progress);
    transfer.expect(manifest.bytes());
    for (Entry entry : manifest.files()) {
      try (FileChannel from = open(entry)) {
        backup.require(entry, transfer.copy(from, from.size(), files.resolve(entry.path())));
      }
    }
    FileDirectory restored = FileDirectory.in(files);
    manifest
        .attachments()
        .forEach(
            backup,
            file -> {
              Path to = restored.file(file.ref());
              file.require(backup, Attachments.copy(file.in(backup), file.ref(), to, transfer));
            });
    new RecoveryNotes(files).restoredFrom(manifest.time());
  }

  private FileChannel open(Entry entry) {
    try {
      return Transfer.open(requireNonNull(backup).file(entry));
    } catch (IOException e) {
      throw backup.unreadable(e);
    }
  }
}
