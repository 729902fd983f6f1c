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

/**
 * Runs the steps of a {@link Purger} on the writer's thread, with pauses in which that is free for
 * sends, and answers the operator's request to delete the undo files.
 */
public final class PurgeSchedule {

  private static final Logger LOG = LoggerFactory.getLogger(PurgeSchedule.class);

  /** How often the undo files are looked at, and a failed step is tried again. */
  private static final long CHECK_MS = 10_000;

  /** The maximum delay between purge steps; otherwise the delay equals the last step's duration. */
  private static final long MAX_BACKOFF_MS = 50;

  /** What the writer does after a step. */
  public interface Listener {

    void stepped() throws RocksDBException;

    /** Called when all purge work is done. */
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

  /** @param address the event bus address for requests to delete the undo files */
  public Future<Void> start(String address) {
    check();
    checks = vertx.setPeriodic(CHECK_MS, timer -> check());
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

  /** Schedules a step, if there is something to do. */
  public void wake() {
    if (purger.hasWork()) {
      schedule(1);
    }
  }

  private void schedule(long delayMs) {
    if (!scheduled && !stopped) {
      scheduled = true;
      vertx.setTimer(delayMs, timer -> step());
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

  /** Stops the steps. They go on after the next start. */
  public Future<Void> stop() {
    stopped = true;
    vertx.cancelTimer(checks);
    return requests.unregister();
  }
}
