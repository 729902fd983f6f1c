package dev.parley.node.backup;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Sizes;
import dev.parley.base.failure.FailureText;
import dev.parley.node.bus.Warning.Code;
import dev.parley.node.config.BackupOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.db.Warnings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes a backup whenever the newest one is older than the interval, so the schedule survives
/// restarts. After a change of the roster it makes an interim backup, so that a restore does not
/// let a removed person in again. It has a thread of its own: a disk that hangs must not stop
/// anything else.
public final class BackupSchedule {

  private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);

  private static final Duration CHECK = Duration.ofMinutes(1);
  private static final Duration RETRY = Duration.ofMinutes(15);
  private static final long STOP_SECONDS = 5;

  /// The cooldown before an interim backup, as a multiple of the last backup's duration, since each
  /// one reads all data.
  private static final int PAUSE_FACTOR = 10;

  private record RegularBackup(Path folder, Instant time) {}

  private final BackupOptions options;
  private final BackupJob job;
  private final Warnings warnings;
  private final BooleanSupplier isEmpty;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(task -> {
        Thread daemon = new Thread(task, "parley-backup");
        daemon.setDaemon(true);
        return daemon;
      });

  private final AtomicBoolean isRosterChanged = new AtomicBoolean();

  /// The newest regular backup, cached so that the backup disk can spin down between runs.
  private @Nullable RegularBackup newest;

  private @Nullable Instant failed;
  private @Nullable Instant ended;
  private Duration pause = Duration.ZERO;

  /// @param isEmpty whether the node still awaits its initial sync. Backups are skipped until then,
  ///   since empty ones would displace complete ones
  public BackupSchedule(NodeOptions node, Warnings warnings, BooleanSupplier isEmpty) {
    this.isEmpty = isEmpty;
    this.options = node.backup();
    this.warnings = warnings;
    this.job =
        new BackupJob(
            node.data(),
            node.keyFile(),
            new BackupDirectory(requireNonNull(options.directory())),
            node.store().minFreeDiskBytes(),
            node.clock());
  }

  public void start() {
    long period = atMost(CHECK).toMillis();
    thread.scheduleWithFixedDelay(this::check, period, period, TimeUnit.MILLISECONDS);
  }

  /// Ends a running backup, and waits a few seconds for that.
  public @Nullable Void stop() throws InterruptedException {
    thread.shutdownNow();
    if (!thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
      LOG.warn("the backup to {} has not ended; the node stops anyway", options.directory());
    }
    return null;
  }

  /// Requests an interim backup after a roster change. Thread-safe.
  public void rosterChanged() {
    isRosterChanged.set(true);
  }

  /// Makes a backup if one is due.
  void check() {
    try {
      if (isEmpty.getAsBoolean() || !isDue()) {
        return;
      }
      // Rescan, since the backup command may have run in the meantime.
      findNewest();
      if (isDue()) {
        if (isWithin(failed, atMost(RETRY))) {
          return;
        }
        backUp(hasRegular());
      }
      failed = null;
      warnings.clear(Code.BACKUP_FAILED);
    } catch (BackupException.Busy e) {
      LOG.debug("{}", e.getMessage());
    } catch (RuntimeException | OutOfMemoryError e) {
      if (!thread.isShutdown()) {
        failed = job.clock().instant();
        LOG.debug("the backup failed", e);
        warnings.raise(Code.BACKUP_FAILED, "no backup was made: " + FailureText.of(e));
      }
    }
  }

  private boolean isDue() {
    return !hasRegular() || needsInterim();
  }

  private boolean hasRegular() {
    return newest != null
        && isWithin(newest.time(), options.interval())
        && Files.exists(newest.folder());
  }

  /// Whether an interim backup is due: the roster has changed, or the last backup was deleted.
  private boolean needsInterim() {
    return !isWithin(ended, pause)
        && (isRosterChanged.get() || new RecoveryNotes(job.data()).isLastBackupDeleted());
  }

  private void findNewest() {
    newest = null;
    if (Files.isDirectory(requireNonNull(options.directory()))) {
      String node = job.peerId();
      job.target()
          .newest(manifest -> !manifest.isInterim() && manifest.node().equals(node))
          .ifPresent(
              backup -> newest = new RegularBackup(backup.folder(), backup.manifest().time()));
    }
  }

  private void backUp(boolean isInterim) {
    boolean wasChanged = isRosterChanged.getAndSet(false);
    BackupJob.Result result;
    try {
      result = job.run(options.keep(), isInterim, BackupProgress.NONE);
    } catch (RuntimeException | OutOfMemoryError e) {
      isRosterChanged.compareAndSet(false, wasChanged);
      throw e;
    }
    ended = job.clock().instant();
    Duration took = Duration.between(result.manifest().time(), ended);
    pause = Collections.min(List.of(took.multipliedBy(PAUSE_FACTOR), RETRY));
    findNewest();
    LOG.info(
        "made the backup {}: {}, of which {} are new",
        result.backup().folder(),
        Sizes.text(result.manifest().bytes()),
        Sizes.text(result.newBytes()));
    result.notes().forEach(note -> LOG.warn("backup: {}", note));
  }

  /// Whether a time is recent. A future time is not, since it indicates a wrong clock.
  private boolean isWithin(@Nullable Instant time, Duration age) {
    Instant now = job.clock().instant();
    return time != null && !time.isAfter(now) && now.isBefore(time.plus(age));
  }

  private Duration atMost(Duration time) {
    return time.compareTo(options.interval()) < 0 ? time : options.interval();
  }
}
