package dev.parley.node.backup;

import static java.util.Objects.requireNonNull;

import dev.parley.base.DiskSpace;
import dev.parley.base.Sizes;
import dev.parley.node.backup.Manifest.Entry;
import dev.parley.node.backup.Transfer.Content;
import dev.parley.node.store.db.PinnedFiles.Version;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The files of a backup while it is being written.
final class UnfinishedBackup {

  private final BackupDirectory target;
  private final Transfer transfer;
  private final long reserveBytes;
  private final @Nullable Backup previous;
  private final List<String> notes;
  private final Map<String, Entry> previousFiles = new HashMap<>();
  private final Map<String, Entry> files = new TreeMap<>();
  private final Set<String> shared = new HashSet<>();

  /// @param reserveBytes the space that must stay free
  /// @param previous the backup with which tables are shared
  UnfinishedBackup(
      BackupDirectory target,
      Transfer transfer,
      long reserveBytes,
      @Nullable Backup previous,
      List<String> notes) {
    this.target = target;
    this.transfer = transfer;
    this.reserveBytes = reserveBytes;
    this.previous = previous;
    this.notes = notes;
    if (previous != null) {
      previous.manifest().files().forEach(file -> previousFiles.put(file.path(), file));
    }
  }

  Path resolve(String path) {
    return Backup.data(target.unfinished()).resolve(path);
  }

  List<Entry> files() {
    return List.copyOf(files.values());
  }

  /// The bytes that are not shared with the previous backup.
  long newBytes() {
    return files().stream().filter(file -> !isShared(file.path())).mapToLong(Entry::size).sum();
  }

  boolean has(String path, Version version) {
    return isSame(files.get(path), version);
  }

  boolean canShare(String path, Version version) {
    return isSame(previousFiles.get(path), version);
  }

  boolean isShared(String path) {
    return shared.contains(path);
  }

  private static boolean isSame(@Nullable Entry entry, Version version) {
    return entry != null
        && entry.size() == version.size()
        && entry.modifiedNanos() == version.modifiedNanos();
  }

  void requireSpace(long bytes) {
    long free = DiskSpace.free(target.path()).orElse(Long.MAX_VALUE);
    if (free - reserveBytes < bytes) {
      String reserve =
          reserveBytes == 0 ? "" : ", of which the node needs " + Sizes.text(reserveBytes);
      throw new BackupException(
          String.format(
              Locale.ROOT,
              "not enough space in %s: %s must be copied, and %s are free%s. Free some space, or delete old backups",
              target.path(),
              Sizes.text(bytes),
              Sizes.text(free),
              reserve));
    }
  }

  /// Links to the table in the previous backup, if that copy is still intact.
  boolean share(String path, Version table) throws IOException {
    if (!canShare(path, table)) {
      return false;
    }
    Entry entry = requireNonNull(previousFiles.remove(path));
    remove(path);
    PrivateFiles.createDirectory(requireNonNull(resolve(path).getParent()));
    try {
      requireNonNull(previous).require(entry, read(entry));
    } catch (BackupException damage) {
      notes.add(damage.getMessage() + "; the new backup does not use that copy");
      return false;
    }
    try {
      Files.createLink(resolve(path), previous.file(entry));
    } catch (IOException | UnsupportedOperationException noHardLinks) {
      previousFiles.clear();
      notes.add("cannot make hard links in " + target.path() + ", so this backup is a full copy");
      return false;
    }
    files.put(path, entry);
    shared.add(path);
    return true;
  }

  private Content read(Entry entry) throws IOException {
    try {
      return transfer.read(requireNonNull(previous).file(entry));
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      throw previous.unreadable(e);
    }
  }

  void copy(String path, Version version, FileChannel from) throws IOException {
    remove(path);
    requireSpace(version.size());
    Content content = transfer.copy(from, version.size(), resolve(path));
    put(path, content, version.modifiedNanos());
    // Skip the read-back for SST files: their block checksums are verified later.
    if (!version.isTable() && !content.equals(readBack(path))) {
      throw new BackupException("the copy " + resolve(path) + " differs from what was written");
    }
  }

  /// Computes the checksum of a file again, after it was changed.
  void update(String path) throws IOException {
    put(path, readBack(path), requireNonNull(files.get(path)).modifiedNanos());
  }

  private Content readBack(String path) throws IOException {
    return new Transfer(BackupProgress.NONE).read(resolve(path));
  }

  private void put(String path, Content content, long modifiedNanos) {
    files.put(path, new Entry(path, content.size(), content.sha256(), modifiedNanos));
  }

  void remove(String path) throws IOException {
    if (files.remove(path) != null) {
      shared.remove(path);
      Files.delete(resolve(path));
    }
  }
}
