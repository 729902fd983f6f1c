package dev.parley.node.store.purge;

import dev.parley.base.LateInit;
import dev.parley.node.bus.Refusal;
import dev.parley.node.store.db.StoreHealth;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Schedules the steps of a [Purger] on the writer's thread, yielding to other writes in between.
/// It also handles the operator's request to delete the undo files.
public final class PurgeSchedule {

  private static final Logger LOG = LoggerFactory.getLogger(PurgeSchedule.class);

  /// The interval for checking the undo files, and for retrying a failed purge step.
  private static final long CHECK_MS = 10_000;

  /// The maximum delay between purge steps; otherwise the delay equals the last step's duration.
  private static final long MAX_BACKOFF_MS = 50;

  /// The writer's callbacks for purge progress.
  public interface Listener {

    void stepped() throws RocksDBException;

    /// Called when all purge work is done.
    void finished();

    void failed();
  }

  private final Vertx vertx;
  private final Purger purger;
  private final StoreHealth health;
  private final Listener listener;
  @LateInit private MessageConsumer<Void> requests;
  private long checks;
  private boolean scheduled;
  private boolean stopped;

  public PurgeSchedule(Vertx vertx, Purger purger, StoreHealth health, Listener listener) {
    this.vertx = vertx;
    this.purger = purger;
    this.health = health;
    this.listener = listener;
  }

  /// @param address the event bus address for requests to delete the undo files
  public Future<Void> start(String address) {
    check();
    checks = vertx.setPeriodic(CHECK_MS, _ -> check());
    requests = vertx.eventBus().<Void>consumer(address).handler(this::deleteUndo);
    return requests.completion();
  }

  private void check() {
    try {
      purger.deleteOldUndo();
      health.setPurgedBytes(purger.undoBytes());
    } catch (IOException e) {
      LOG.warn("cannot check the copies of purged records: {}", e.toString());
    }
    wake();
  }

  /// Schedules a purge step if there is pending work.
  public void wake() {
    if (purger.hasWork()) {
      schedule(1);
    }
  }

  private void schedule(long delayMs) {
    if (!scheduled && !stopped) {
      scheduled = true;
      vertx.setTimer(delayMs, _ -> step());
    }
  }

  private void step() {
    scheduled = false;
    if (stopped) {
      return;
    }
    long start = System.nanoTime();
    try {
      purger.step();
      listener.stepped();
      if (purger.hasWork()) {
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        schedule(Math.min(1 + tookMs, MAX_BACKOFF_MS));
      } else {
        listener.finished();
        health.setPurgedBytes(purger.undoBytes());
      }
    } catch (RocksDBException | IOException | RuntimeException e) {
      LOG.error("cannot carry out a purge or its undo: {}", e.toString());
      purger.rewind();
      listener.failed();
    }
  }

  private void deleteUndo(Message<Void> request) {
    try {
      purger.deleteUndo();
      health.undoDeleted();
      LOG.info("an operator has deleted the copies of purged records");
      request.reply(null);
    } catch (IOException e) {
      request.reply(Refusal.UNAVAILABLE.toException("the files cannot be deleted: " + e));
    }
  }

  /// Stops purging. Unfinished work resumes at the next startup.
  public Future<Void> stop() {
    stopped = true;
    vertx.cancelTimer(checks);
    return requests.unregister();
  }
}
