package dev.parley.node.store.db;

import dev.parley.node.bus.RecoveryState;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.StoreCondition.TableCheck;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Whether the store accepts writes, and why not. Set by the writer, read by any thread.
public final class StoreHealth {

  private static final Logger LOG = LoggerFactory.getLogger(StoreHealth.class);

  private final Warnings warnings = new Warnings();
  private final CommitTimes commitTimes;
  private final WriteDurations writes;
  private final AtomicLong messages = new AtomicLong();
  private volatile long freeBytes;
  private volatile long lowFreeBytes;
  private volatile long minFreeBytes;
  private volatile Supplier<StoreCondition.Limits> limits = () -> StoreCondition.Limits.NONE;
  private volatile Supplier<RecoveryState.Saved> saved = () -> RecoveryState.Saved.NOTHING;
  private volatile long purgedBytes;
  private final AtomicLong undoVersion = new AtomicLong();
  private volatile @Nullable String failure;
  private volatile @Nullable String fullDisk;
  private volatile @Nullable String missingFiles;

  public StoreHealth() {
    this(System::nanoTime);
  }

  StoreHealth(LongSupplier nanoTime) {
    commitTimes = new CommitTimes(nanoTime);
    writes = new WriteDurations(nanoTime);
  }

  public boolean isWritable() {
    return failure == null && fullDisk == null && missingFiles == null;
  }

  /// Warnings for the operator that don't stop writes.
  public Warnings warnings() {
    return warnings;
  }

  /// Whether free disk space is so low that large messages are rejected.
  public boolean isDiskLow() {
    return freeBytes < lowFreeBytes;
  }

  /// Whether at least half of the reserved disk space is free.
  public boolean hasHalfOfReserve() {
    return freeBytes >= minFreeBytes / 2;
  }

  /// Sets the supplier of the current retention and file size limits.
  public void setLimits(Supplier<StoreCondition.Limits> inForce) {
    limits = inForce;
  }

  /// Sets the supplier of the backup and saved-key status. It may block on disk I/O.
  public void setSaved(Supplier<RecoveryState.Saved> inDataDirectory) {
    saved = inDataDirectory;
  }

  public RecoveryState.Saved saved() {
    return saved.get();
  }

  boolean hasFailed() {
    return failure != null;
  }

  /// Whether the database's files are in place.
  boolean hasFiles() {
    return missingFiles == null;
  }

  boolean hasDiskSpace() {
    return fullDisk == null;
  }

  /// Whether a full disk is the only reason why writes are rejected.
  boolean lacksOnlySpace() {
    return fullDisk != null && failure == null && missingFiles == null;
  }

  /// Why writes are rejected, without the paths that the operator sees.
  String reasonForClients() {
    if (missingFiles != null) {
      return "the database's files were moved, deleted or replaced";
    }
    return lacksOnlySpace()
        ? "the disk is nearly full"
        : "the store cannot write; the node's log says why";
  }

  /// Why writes are rejected, for operators.
  public String reason() {
    String missing = missingFiles;
    if (missing != null) {
      return missing;
    }
    String failed = failure;
    String full = fullDisk;
    if (failed != null) {
      return failed;
    }
    return full != null ? full : "the store accepts writes";
  }

  /// The size of the files that keep purged records for an undo.
  public long purgedBytes() {
    return purgedBytes;
  }

  public void setPurgedBytes(long bytes) {
    if (bytes != purgedBytes) {
      purgedBytes = bytes;
      undoVersion.incrementAndGet();
    }
  }

  /// Notes that the copies of purged records are gone, also those that were not counted yet.
  public void undoDeleted() {
    purgedBytes = 0;
    undoVersion.incrementAndGet();
  }

  /// Returns a counter that increments whenever the undo copies of purged records change.
  public long undoVersion() {
    return undoVersion.get();
  }

  /// Counts new messages.
  public void stored(long newMessages) {
    messages.addAndGet(newMessages);
  }

  /// Counts how long the first change of a commit has waited.
  void committedAfter(long nanos) {
    commitTimes.add(nanos);
  }

  /// Runs a commit or an fsync, and measures how long it blocks the writer.
  void timeWrite(Runnable write) {
    writes.time(write);
  }

  public StoreCondition condition(TableCheck check) {
    return new StoreCondition(
        isWritable() ? "" : reason(),
        freeBytes,
        lowFreeBytes,
        minFreeBytes,
        limits.get(),
        messages.get(),
        commitTimes.percentile(50),
        commitTimes.percentile(99),
        writes.longestMicros(),
        check);
  }

  void failed(String reason) {
    failure = reason;
  }

  public void recovered() {
    if (failure != null) {
      LOG.info("the store accepts writes again");
      failure = null;
    }
  }

  /// Stops writes while the files are missing, since writes to deleted files are lost.
  void setFilesPresent(boolean there, Path directory) {
    boolean were = missingFiles == null;
    missingFiles =
        there
            ? null
            : String.format(
                Locale.ROOT,
                "the database's files in %s were moved, deleted or replaced",
                directory);
    if (were && !there) {
      LOG.error(
          "writes are refused: {} while the node is running; restore them, or stop the node",
          missingFiles);
    } else if (!were && there) {
      LOG.info("the database's files are back: writes are accepted again");
    }
  }

  void setDiskSpace(long freeBytes, long lowFreeBytes, long minFreeBytes) {
    this.freeBytes = freeBytes;
    this.lowFreeBytes = lowFreeBytes;
    this.minFreeBytes = minFreeBytes;
    boolean wasFull = fullDisk != null;
    boolean full = freeBytes < minFreeBytes;
    fullDisk =
        full
            ? String.format(
                Locale.ROOT,
                "the disk is nearly full: %d MiB free, %d MiB needed",
                freeBytes >> 20,
                minFreeBytes >> 20)
            : null;
    if (full && !wasFull) {
      LOG.error("writes are refused: {}", fullDisk);
    } else if (wasFull && !full) {
      LOG.info("there is disk space again: writes are accepted again");
    }
  }
}
