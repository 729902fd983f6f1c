package dev.parley.node.backup;

import dev.parley.base.Sizes;
import dev.parley.node.FailureText;
import dev.parley.node.ParleyOptions;
import dev.parley.node.bus.Warning.Code;
import dev.parley.node.store.db.Warnings;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a backup whenever the newest one is older than the interval, so the schedule survives
 * restarts. It has a thread of its own: a disk that hangs must not stop anything else.
 */
public final class BackupSchedule {

  private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);

  private static final Duration CHECK = Duration.ofMinutes(1);
  private static final Duration RETRY = Duration.ofMinutes(15);
  private static final long STOP_SECONDS = 5;

  private final BackupOptions options;
  private final BackupJob job;
  private final Warnings warnings;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          task -> {
            Thread daemon = new Thread(task, "parley-backup");
            daemon.setDaemon(true);
            return daemon;
          });

  /** The time of the newest backup. It is remembered, so that the disk may sleep between two. */
  private Instant newest;

  private Instant failed;

  public BackupSchedule(ParleyOptions node, Warnings warnings) {
    this.options = node.backup();
    this.warnings = warnings;
    this.job =
        new BackupJob(
            node.data(),
            node.keyFile(),
            new BackupDirectory(options.directory()),
            node.store().minFreeDiskBytes(),
            node.clock());
  }

  public void start() {
    long period = atMost(CHECK).toMillis();
    thread.scheduleWithFixedDelay(this::check, period, period, TimeUnit.MILLISECONDS);
  }

  /** Ends a running backup, and waits a few seconds for that. */
  public Void stop() throws InterruptedException {
    thread.shutdownNow();
    if (!thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
      LOG.warn("the backup to {} has not ended; the node stops anyway", options.directory());
    }
    return null;
  }

  /** Makes a backup if one is due. */
  void check() {
    if (isWithin(newest, options.interval())) {
      return;
    }
    try {
      newest = newestInTarget();
      if (!isWithin(newest, options.interval())) {
        if (isWithin(failed, atMost(RETRY))) {
          return;
        }
        backUp();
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

  private Instant newestInTarget() {
    if (!Files.isDirectory(options.directory())) {
      return null;
    }
    return job.target()
        .newestReadable()
        .map(Backup::manifest)
        .filter(manifest -> manifest.node().equals(job.peerId()))
        .map(Manifest::time)
        .orElse(null);
  }

  private void backUp() {
    BackupJob.Result result = job.run(options.keep(), BackupProgress.NONE);
    newest = result.manifest().time();
    LOG.info(
        "made the backup {}: {}, of which {} are new",
        result.backup().folder(),
        Sizes.text(result.manifest().bytes()),
        Sizes.text(result.newBytes()));
    result.notes().forEach(note -> LOG.warn("backup: {}", note));
  }

  /** A time in the future does not count: the clock was wrong then, or is wrong now. */
  private boolean isWithin(Instant time, Duration age) {
    Instant now = job.clock().instant();
    return time != null && !time.isAfter(now) && now.isBefore(time.plus(age));
  }

  private Duration atMost(Duration time) {
    return time.compareTo(options.interval()) < 0 ? time : options.interval();
  }
}
