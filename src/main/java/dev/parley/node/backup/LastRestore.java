package dev.parley.node.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The file of a restored data directory that says how old its backup was. */
public final class LastRestore {

  static final String NAME = "restored-from";

  /** Most devices have connected by then. */
  private static final Duration RECENT = Duration.ofDays(7);

  private LastRestore() {}

  /** The time of the backup, if it was restored in the last days. Blocks on the disk. */
  public static Optional<Instant> ifRecent(Path data, Instant now) {
    Path file = data.resolve(NAME);
    long backupMs = LastBackup.readTime(file);
    try {
      return backupMs != 0 && Files.getLastModifiedTime(file).toInstant().plus(RECENT).isAfter(now)
          ? Optional.of(Instant.ofEpochMilli(backupMs))
          : Optional.empty();
    } catch (IOException deletedMeanwhile) {
      return Optional.empty();
    }
  }

  static void write(Path data, Instant backupTime) throws IOException {
    LastBackup.writeTime(data, NAME, backupTime);
  }
}
