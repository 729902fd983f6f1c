package dev.parley.node.store.write;

import dev.parley.node.bus.Compaction;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.DatabaseDirectory;
import dev.parley.node.store.purge.PurgedRows;
import dev.parley.node.store.retention.ReclaimableSpace;
import dev.parley.node.store.retention.RetractedMessages;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Schedules the deletion of expired records: short slices on the writer's thread, with pauses in
/// which it is free for sends. Afterwards another thread frees the disk space. Confined to the
/// writer's thread.
final class Expiry {

  private static final Logger LOG = LoggerFactory.getLogger(Expiry.class);

  /// The delay of the first expiry run, which keeps it out of the startup.
  static final long FIRST_RUN_MS = 60_000;

  /// The deletions per step, which take about as long as one send.
  static final int SLICE = 32;

  /// A pause is this many times as long as a slice, so most sends find the writer free.
  private static final int PAUSE_FACTOR = 3;

  /// Limits the pause after a slice that had to wait, for the disk or the garbage collector.
  private static final long MAX_PAUSE_MS = 50;

  private final Vertx vertx;
  private final Database database;
  private final RecordWrites writes;
  private final WorkerExecutor compactor;
  private Future<?> compaction = Future.succeededFuture();
  private boolean compacting;
  private long timer = -1;
  private Promise<Void> runEnded = Promise.promise();

  /// The records that this run has deleted.
  private long deleted;

  /// The records that can expire and were stored since the last slice.
  private long stored;

  private volatile boolean stopped;

  /// The last compaction that an operator has asked for. The compacting thread sets its percent.
  private volatile Compaction requested = Compaction.NONE;

  /// @param name of the thread that compacts
  Expiry(Vertx vertx, String name, Database database, RecordWrites writes) {
    this.vertx = vertx;
    this.database = database;
    this.writes = writes;
    // Raise Vert.x's blocked-thread threshold, since compacting a large store takes hours.
    compactor = vertx.createSharedWorkerExecutor(name + ".compaction", 1, 7, TimeUnit.DAYS);
  }

  void schedule(long delayMs) {
    vertx.cancelTimer(timer);
    timer =
        vertx.setTimer(
            delayMs,
            _ -> {
              deleted = 0;
              stored = 0;
              slice();
            });
  }

  /// Starts an expiry run immediately. The future completes when it has ended.
  Future<Void> runNow() {
    schedule(1);
    return runEnded.future();
  }

  /// Enlarges the next expiry slice by the number of records just stored, so that expiry outpaces
  /// writes under any load.
  void stored(long records) {
    stored += records;
  }

  /// Deletes one slice, and schedules the next slice or the next run.
  void slice() {
    if (stopped) {
      return;
    }
    int limit = Math.toIntExact(SLICE + stored);
    stored = 0;
    long start = System.nanoTime();
    try {
      int count = writes.expire(limit);
      deleted += count;
      if (count == limit) {
        long sliceNanos = (System.nanoTime() - start) * SLICE / limit;
        long pauseMs = 1 + TimeUnit.NANOSECONDS.toMillis(PAUSE_FACTOR * sliceNanos);
        timer = vertx.setTimer(Math.min(pauseMs, MAX_PAUSE_MS), _ -> slice());
        return;
      }
      if (deleted > 0) {
        LOG.info("deleted {} expired records", deleted);
      }
      freeSpace();
    } catch (RocksDBException | RuntimeException e) {
      LOG.error("cannot expire records: {}", e.getMessage());
      writes.reset();
    }
    schedule(writes.msToNextExpiry());
    runEnded.complete();
    runEnded = Promise.promise();
  }

  /// Handles an operator's compaction request. A running compaction finishes before the new one
  /// starts.
  Compaction answer(Compaction.Request request) {
    if (request.start() && !requested.running()) {
      requested = Compaction.begun(DatabaseDirectory.bytes(database.directory()));
      freeSpace();
    }
    return requested;
  }

  /// Compacts if enough space is reclaimable, if SST files still hold purged or retracted records,
  /// or on an operator's request.
  void freeSpace() {
    if (stopped || compacting) {
      return;
    }
    long waste = ReclaimableSpace.bytes(database);
    long purged = PurgedRows.count(database);
    boolean all = requested.running();
    long retracted = RetractedMessages.count(database);
    long nowMs = writes.nowMs();
    boolean due =
        all
            || purged > 0
            || RetractedMessages.isCompactionDue(database, nowMs)
            || ReclaimableSpace.isTooMuch(waste, database.diskBytes());
    if (!due) {
      return;
    }
    compacting = true;
    compaction =
        compactor
            .executeBlocking(() -> compact(all), false)
            .andThen(done -> ended(all, done.cause()))
            .andThen(done -> freed(waste, purged, retracted, nowMs, done.cause()));
  }

  private @Nullable Void compact(boolean all) throws RocksDBException {
    if (all) {
      ReclaimableSpace.freeAll(
          database, () -> stopped, percent -> requested = requested.at(percent));
    } else {
      ReclaimableSpace.free(database, () -> stopped);
    }
    return null;
  }

  private void ended(boolean wasRequested, @Nullable Throwable failure) {
    compacting = false;
    if (wasRequested) {
      requested =
          failure == null
              ? requested.ended(DatabaseDirectory.bytes(database.directory()))
              : requested.failed(String.valueOf(failure.getMessage()));
    } else if (requested.running()) {
      vertx.runOnContext(_ -> freeSpace());
    }
  }

  private void freed(
      long waste, long purged, long retracted, long startedMs, @Nullable Throwable failure) {
    if (stopped) {
      return;
    }
    if (failure != null) {
      LOG.error("cannot free the space of deleted records: {}", failure.getMessage());
      return;
    }
    try {
      // Subtract only the initial amounts: rows deleted during the compaction remain reclaimable.
      ReclaimableSpace.add(database, -waste);
      PurgedRows.add(database, -purged);
      RetractedMessages.compacted(database, retracted, startedMs);
      LOG.info("compacted after deletions: the store takes {} MiB", database.diskBytes() >> 20);
      if (PurgedRows.count(database) > 0) {
        vertx.runOnContext(_ -> freeSpace());
      }
    } catch (RocksDBException e) {
      LOG.error("cannot write: {}", e.getMessage());
    }
  }

  /// Stops deleting and aborts a compaction. Both continue after the next start.
  Future<?> stop() {
    stopped = true;
    vertx.cancelTimer(timer);
    if (compaction.isComplete()) {
      return compactor.close();
    }
    database.rocks().abortAllCompactions();
    return compaction
        .andThen(_ -> database.rocks().resumeAllCompactions())
        .eventually(compactor::close);
  }
}
