package dev.parley.node.backup;

import static java.util.Objects.requireNonNull;

import dev.parley.base.DiskSpace;
import dev.parley.base.SecretFile;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.node.Parley;
import dev.parley.node.config.BackupOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.db.DiskGuard;
import dev.parley.node.store.db.PinnedFiles;
import dev.parley.node.store.db.PinnedFiles.Version;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Makes backups of a data directory. A backup gets its name only when it is complete, verified and
/// synced, and only then are older ones deleted.
///
/// @param keyFile the node's key, which a backup always holds as `node.key`
/// @param minFreeDiskBytes the node's setting; a backup on the node's disk stays well above it
public record BackupJob(
    Path data, Path keyFile, BackupDirectory target, long minFreeDiskBytes, InstantSource clock) {

  /// A finished backup.
  ///
  /// @param newBytes the bytes that are not shared with the previous backup
  /// @param deleted the names of the pruned backups
  /// @param notes warnings for the operator
  public record Result(
      Backup backup, Manifest manifest, long newBytes, List<String> deleted, List<String> notes) {}

  /// Creates the backup directory, but not its parents: a missing parent may be an unmounted disk.
  public void createTarget() {
    Path parent = target.path().toAbsolutePath().getParent();
    try {
      if (!Files.exists(target.path()) && Files.isDirectory(requireNonNull(parent))) {
        requireOutside(parent);
        peerId();
        PrivateFiles.createDirectory(target.path());
      }
    } catch (IOException e) {
      throw new BackupException("cannot create the directory for backups", e);
    }
  }

  /// Makes a backup. Blocks; an interrupt of the thread ends it with a failure.
  public Result run(int keep, BackupProgress progress) {
    return run(keep, false, progress);
  }

  /// @param isInterim see [Manifest#isInterim]
  Result run(int keep, boolean isInterim, BackupProgress progress) {
    try {
      String node = peerId();
      if (!Files.isDirectory(target.path())) {
        throw new BackupException(
            "there is no directory " + target.path() + ": create it, or mount its disk");
      }
      requireOutside(target.path());
      try (FileChannel lock = Directories.tryLock(target.lock())) {
        if (lock == null) {
          throw new BackupException.Busy("another backup is being written to " + target.path());
        }
        return runLocked(node, keep, isInterim, progress);
      }
    } catch (IOException e) {
      throw new BackupException("cannot back up to " + target.path(), e);
    }
  }

  /// Notes that the target was copied to another machine, and returns its newest backup.
  public Backup noteCopy() {
    String node = peerId();
    Backup newest =
        target
            .newest(manifest -> manifest.node().equals(node))
            .orElseThrow(() -> new BackupException(target.path() + " has no backup of this node"));
    new RecoveryNotes(data).copied(newest.manifest().time());
    return newest;
  }

  String peerId() {
    if (!Files.isDirectory(data)) {
      throw new BackupException("there is no data directory " + data);
    }
    try {
      return HostKeyFile.load(keyFile).peerId().toString();
    } catch (IOException e) {
      throw new BackupException("cannot read the node's key", e);
    }
  }

  private void requireOutside(Path directory) throws IOException {
    if (Files.exists(data) && directory.toRealPath().startsWith(data.toRealPath())) {
      throw new BackupException(
          target.path() + " is inside of the data directory: choose a directory outside of it");
    }
  }

  private Result runLocked(String node, int wanted, boolean isInterim, BackupProgress progress)
      throws IOException {
    Backup previous = target.newestReadable().orElse(null);
    Manifest before = previous == null ? null : previous.manifest();
    if (before != null && !before.node().equals(node)) {
      throw new BackupException(
          String.format(
              Locale.ROOT,
              "%s holds the backups of another node, %s; this node is %s. Choose another directory",
              target.path(),
              before.node(),
              node));
    }
    int usual = before == null ? BackupOptions.NONE.keep() : before.keep();
    int keep = wanted == BackupOptions.KEEP_AS_BEFORE ? usual : wanted;
    Instant time = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    List<String> notes = new ArrayList<>();
    Transfer transfer = new Transfer(progress);
    Directories.delete(target.unfinished());
    try {
      UnfinishedBackup draft =
          new UnfinishedBackup(target, transfer, reserveBytes(), previous, notes);
      Path files = copyAll(draft, transfer, notes);
      AttachmentsBackup ofUsers =
          files == null
              ? null
              : new AttachmentsBackup(files, target.unfinished(), previous, draft, transfer, notes);
      Attachments attachments = ofUsers == null ? Attachments.NONE : ofUsers.run();
      long newBytes = draft.newBytes() + (ofUsers == null ? 0 : ofUsers.newBytes());
      Manifest manifest =
          new Manifest(
              node,
              time,
              Parley.version(),
              Owner.of(data).name(),
              keep,
              isInterim,
              draft.files(),
              attachments);
      Backup backup = publish(manifest, notes);
      return new Result(backup, manifest, newBytes, prune(keep, notes), notes);
    } catch (IOException | RuntimeException failure) {
      try {
        Directories.delete(target.unfinished());
      } catch (IOException e) {
        failure.addSuppressed(e);
      }
      throw failure;
    }
  }

  /// Returns the space that a backup must leave free. Disks of exactly the same size are treated as
  /// the same disk, which also covers subvolumes.
  private long reserveBytes() {
    long disk = DiskSpace.total(NodeOptions.database(data));
    return disk == DiskSpace.total(target.path())
        ? DiskGuard.lowFreeBytes(disk, minFreeDiskBytes)
        : 0;
  }

  /// Copies everything except the attachments, and returns the attachments' directory.
  private @Nullable Path copyAll(UnfinishedBackup draft, Transfer transfer, List<String> notes)
      throws IOException {
    Path records = NodeOptions.database(data);
    Map<String, Path> databases = new DataFiles(data, keyFile, new ArrayList<>()).databases();
    if (!databases.containsKey(records.getFileName().toString())) {
      PinnedFiles.requireWhole(records);
      throw new BackupException(
          PinnedFiles.isDatabase(records)
              ? records + " is a link to a directory of another user: give it to the node's user"
              : "there is no database in " + records);
    }
    for (Map.Entry<String, Path> database : databases.entrySet()) {
      new DatabaseBackup(database.getKey(), database.getValue(), draft, transfer).run();
    }
    // List the plain files again, so that they are not older than the copied databases.
    DataFiles others = new DataFiles(data, keyFile, notes);
    for (Map.Entry<String, Path> file : others.files().entrySet()) {
      copyIfPresent(file.getKey(), file.getValue(), draft);
    }
    return others.attachments();
  }

  /// Copies a plain file. No lock is needed, since the node replaces such files by atomic rename.
  private static void copyIfPresent(String name, Path file, UnfinishedBackup draft)
      throws IOException {
    FileChannel opened;
    try {
      opened = Transfer.open(file);
    } catch (NoSuchFileException deletedMeanwhile) {
      return;
    }
    try (FileChannel channel = opened) {
      draft.copy(name, new Version(name, channel.size(), 0), channel);
    }
  }

  private Backup publish(Manifest manifest, List<String> notes) throws IOException {
    manifest.write(target.unfinished());
    if (SecretFile.isOpenToOthers(Manifest.in(target.unfinished()))) {
      notes.add(
          String.format(
              Locale.ROOT,
              "the file system of %s ignores permissions: other users may be able to read the keys",
              target.path()));
    }
    Directories.syncAll(target.unfinished());
    int last = target.backups().stream().mapToInt(Backup::number).max().orElse(0);
    Backup backup = Backup.in(target.path(), last + 1, manifest.time());
    Files.move(target.unfinished(), backup.folder(), StandardCopyOption.ATOMIC_MOVE);
    Directories.sync(target.path());
    try {
      new RecoveryNotes(data).backedUp(backup.folder(), manifest.time());
    } catch (IOException e) {
      notes.add("the node cannot show the age of this backup: " + BackupException.describe(e));
    }
    return backup;
  }

  private List<String> prune(int keep, List<String> notes) {
    try {
      return target.prune(keep);
    } catch (IOException e) {
      notes.add("cannot delete an old backup: " + BackupException.describe(e));
      return List.of();
    }
  }
}
