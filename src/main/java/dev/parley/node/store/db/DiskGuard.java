package dev.parley.node.store.db;

import static java.util.Objects.requireNonNull;

import dev.parley.base.DiskSpace;
import dev.parley.base.async.Alarm;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Monitors disk health to decide whether writes are allowed, and schedules the fsyncs of the WAL.
/// Confined to the writer's thread.
public final class DiskGuard {

  private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);

  /// The interval of disk checks while the store is writing or unwritable.
  private static final long CHECK_MS = 1_000;

  private static final long IDLE_CHECK_MS = 5_000;

  /// The pause after a failed write, in which RocksDB may recover.
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final StoreOptions options;
  private final Database database;
  private final StoreHealth health;
  private final @Nullable Object lock;

  private @Nullable Alarm checks;

  private @Nullable Alarm syncs;
  private long checkedAt = System.nanoTime();
  private boolean unsynced;
  private long failedAt;

  public DiskGuard(StoreOptions options, Database database, StoreHealth health) {
    this.options = options;
    this.database = database;
    this.health = health;
    this.lock = identityOfLock();
  }

  /// Returns the lock file's identity (inode), by which a deleted or replaced database directory is
  /// detected.
  private @Nullable Object identityOfLock() {
    try {
      Path file = database.directory().resolve("LOCK");
      return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    } catch (IOException _) {
      return null;
    }
  }

  /// Starts periodic checks on the caller's context.
  public void start(Vertx vertx) {
    checks = Alarm.of(vertx, this::checkRegularly);
    syncs = Alarm.of(vertx, () -> health.timeWrite(this::syncIfNeeded));
    checkRegularly();
  }

  private void checkRegularly() {
    try {
      check();
    } finally {
      requireNonNull(checks).within(health.isWritable() ? IDLE_CHECK_MS : CHECK_MS);
    }
  }

  /// Checks the disk before a write, unless the last check is recent.
  void checkIfDue() {
    if (System.nanoTime() - checkedAt >= TimeUnit.MILLISECONDS.toNanos(CHECK_MS)) {
      check();
    }
    if (checks != null) {
      checks.within(CHECK_MS);
    }
  }

  public boolean mayWrite() {
    return health.isWritable() || health.hasDiskSpace() && mayUseReserve();
  }

  /// Whether free disk space is down to the reserved minimum.
  public boolean isFull() {
    return !health.hasDiskSpace();
  }

  /// Whether low disk space is the only obstacle to a write.
  boolean mayUseReserve() {
    return health.hasFiles() && (!health.hasFailed() || System.nanoTime() - failedAt > RETRY_NANOS);
  }

  /// The free space below which large messages are rejected: a tenth of the disk, but between two
  /// and eight times the reserve. A tenth of a large disk is still plenty.
  public static long lowFreeBytes(long diskBytes, long minFreeBytes) {
    long reserve = Math.min(minFreeBytes, Long.MAX_VALUE / 8);
    return Math.max(2 * reserve, Math.min(diskBytes / 10, 8 * reserve));
  }

  /// Marks the write-ahead log as dirty, so that the next fsync is not skipped.
  public void writing() {
    unsynced = true;
    syncSoon();
  }

  private void syncSoon() {
    if (syncs != null && options.durability() != Durability.NEVER) {
      syncs.within(options.flushInterval().toMillis());
    }
  }

  /// Syncs for a write that somebody waits for, unless the durability is [Durability#NEVER].
  public void syncNow() throws RocksDBException {
    if (options.durability() != Durability.NEVER) {
      syncLog();
    }
  }

  void syncIfNeeded() {
    if (health.hasFailed()) {
      // After a failure, syncing fails until a later write has opened a new log.
      syncSoon();
      return;
    }
    try {
      syncLog();
    } catch (RocksDBException e) {
      LOG.error("cannot sync the log: {}", e.getMessage());
      failed("the store cannot sync its log: " + e.getMessage());
      syncSoon();
    }
  }

  public void failed(String reason) {
    failedAt = System.nanoTime();
    health.failed(reason);
  }

  private void syncLog() throws RocksDBException {
    if (unsynced) {
      database.syncLog();
      unsynced = false;
    }
  }

  /// Checks whether the disk accepts writes.
  public void check() {
    checkedAt = System.nanoTime();
    health.setFilesPresent(Objects.equals(lock, identityOfLock()), database.directory());
    if (!health.hasFiles()) {
      return;
    }
    OptionalLong free = DiskSpace.free(options.directory());
    if (free.isEmpty()) {
      LOG.warn("cannot read the free disk space of {}", options.directory());
      return;
    }
    long min = options.minFreeDiskBytes();
    health.setDiskSpace(
        free.getAsLong(), lowFreeBytes(DiskSpace.total(options.directory()), min), min);
    try {
      if (!health.isWritable() && mayWrite()) {
        // Probe the disk, since clients send no writes that would reveal its recovery while the
        // node is not ready.
        database.probe();
        health.recovered();
      }
    } catch (RocksDBException _) {
      failedAt = System.nanoTime();
    }
  }
}
