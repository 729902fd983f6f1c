package dev.parley.node.config;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The backups that a node makes by itself.
///
/// @param directory where they are kept; null for no backups
/// @param interval the time from one backup to the next
/// @param keep how many are kept
public record BackupOptions(@Nullable Path directory, Duration interval, int keep) {

  public static final int MAX_KEPT_BACKUPS = 1_000;

  /// Keeps as many backups as the previous run did, which may have been one of the schedule.
  public static final int KEEP_AS_BEFORE = 0;

  public static final BackupOptions NONE = new BackupOptions(null, Duration.ofHours(24), 7);

  /// Reads the table `[backup]`.
  public static BackupOptions read(Settings settings) {
    boolean isOff = settings.text("backup.directory", "").isEmpty();
    return new BackupOptions(
        isOff ? null : settings.path("backup.directory", null),
        settings.duration("backup.interval", NONE.interval(), Duration.ofDays(365)),
        settings.integer("backup.keep", NONE.keep(), 1, MAX_KEPT_BACKUPS));
  }
}
