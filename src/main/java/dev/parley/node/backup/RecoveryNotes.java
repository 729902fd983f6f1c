package dev.parley.node.backup;

import dev.parley.node.bus.RecoveryState;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.roster.RootKeyFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The small files of a data directory that say when it was backed up, copied and restored, and
/// when its root key was saved. Commands write them, and the node reports them. Each has a time in
/// its first line. Methods block on disk I/O.
public record RecoveryNotes(Path data) {

  /// The marker file of the last backup. Its second line is the backup's folder, if that is on the
  /// data directory's disk.
  static final String LAST_BACKUP = "last-backup";

  static final String LAST_COPY = "last-copy";
  static final String RESTORED_FROM = "restored-from";
  private static final String ROOT_KEY_SAVED = "root-key-saved";

  /// How long a restore is reported as recent; most devices reconnect within this time.
  private static final Duration RECENT_RESTORE = Duration.ofDays(7);

  private static final int MAX_NOTE_BYTES = 8_192;

  public RecoveryState.Saved read(Instant now) {
    return new RecoveryState.Saved(
        lastBackupMs(),
        timeMs(LAST_COPY),
        restoredMs(now),
        timeMs(ROOT_KEY_SAVED),
        Files.exists(RootKeyFile.in(data)));
  }

  private long lastBackupMs() {
    return isLastBackupDeleted() ? 0 : timeMs(LAST_BACKUP);
  }

  /// Whether the last backup was deleted. Another disk is not checked, since it may be unplugged or
  /// hang.
  boolean isLastBackupDeleted() {
    try {
      return lines(LAST_BACKUP).stream().skip(1).map(Path::of).anyMatch(Files::notExists);
    } catch (InvalidPathException damaged) {
      return false;
    }
  }

  private long restoredMs(Instant now) {
    try {
      Instant restored = Files.getLastModifiedTime(data.resolve(RESTORED_FROM)).toInstant();
      return restored.plus(RECENT_RESTORE).isAfter(now) ? timeMs(RESTORED_FROM) : 0;
    } catch (IOException neverRestored) {
      return 0;
    }
  }

  boolean isRootKeySaved() {
    return timeMs(ROOT_KEY_SAVED) != 0;
  }

  void backedUp(Path folder, Instant time) throws IOException {
    if (isOnSameDisk(folder)) {
      write(LAST_BACKUP, time + "\n" + folder.toAbsolutePath());
    } else {
      write(LAST_BACKUP, time.toString());
      write(LAST_COPY, time.toString());
    }
  }

  /// Compares disks by device name, which bind mounts and subvolumes share. A RAM disk is not a
  /// separate disk either.
  private boolean isOnSameDisk(Path folder) {
    try {
      String disk = Files.getFileStore(NodeOptions.database(data)).name();
      FileStore other = Files.getFileStore(folder);
      return disk.equals(other.name()) || other.type().matches("tmpfs|ramfs|overlay");
    } catch (IOException unknown) {
      return true;
    }
  }

  /// Notes that the backup of this time is on another machine too.
  public void copied(Instant time) {
    try {
      write(LAST_COPY, time.toString());
    } catch (IOException e) {
      throw new BackupException("cannot note the copy", e);
    }
  }

  void restoredFrom(Instant backupTime) throws IOException {
    write(RESTORED_FROM, backupTime.toString());
  }

  /// Records that the operator has saved the root key, which later backups then exclude.
  public void rootKeySaved(Instant time) throws IOException {
    write(ROOT_KEY_SAVED, time.toString());
  }

  private long timeMs(String name) {
    try {
      return lines(name).stream()
          .limit(1)
          .map(Instant::parse)
          .mapToLong(Instant::toEpochMilli)
          .sum();
    } catch (DateTimeException | ArithmeticException damaged) {
      return 0;
    }
  }

  private List<String> lines(String name) {
    try (InputStream in = Files.newInputStream(data.resolve(name))) {
      return new String(in.readNBytes(MAX_NOTE_BYTES), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException missing) {
      return List.of();
    }
  }

  private void write(String name, String text) throws IOException {
    PrivateFiles.replace(data.resolve(name), (text + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
