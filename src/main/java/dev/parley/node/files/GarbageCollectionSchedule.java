package dev.parley.node.files;

import dev.parley.base.LateInit;
import dev.parley.base.async.Alarm;
import dev.parley.node.bus.FilesChanged;
import dev.parley.protocol.records.FileRef;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the [FileGarbageCollector], one task at a time: for the files that have changed, and for
/// all files at the start, after changes of many, and every few hours. Confined to one Vert.x
/// context.
final class GarbageCollectionSchedule {

  private static final Logger LOG = LoggerFactory.getLogger(GarbageCollectionSchedule.class);

  private static final long TICK_MS = 1_000;
  private static final long IDLE_TICK_MS = 5_000;
  private static final long PERIOD_MS = TimeUnit.HOURS.toMillis(6);

  /// The maximum number of queued changed files. Beyond it, a full sweep runs instead.
  private static final int MAX_CHANGED = 4_096;

  /// After a sweep, the next one waits this many times its duration.
  private static final int REST = 10;

  /// The shards per sweep task, which bounds how long changed files wait for the collector.
  private static final int SHARDS_PER_TASK = 16;

  private final FileGarbageCollector collector;
  private final Liveness liveness;
  private final WorkerExecutor worker;
  private final Set<FileRef> changed = new HashSet<>();
  private Future<?> task = Future.succeededFuture();
  private volatile boolean stopping;
  private boolean isBusy;
  private boolean sweepIsDue = true;
  private boolean countIsDue = true;
  private boolean counts;
  private int nextShard = FileDirectory.SHARDS;
  private long beganNanos;
  private long restedNanos = System.nanoTime();
  private long undoVersion;
  @LateInit private Alarm ticks;

  GarbageCollectionSchedule(
      FileGarbageCollector collector, Liveness liveness, WorkerExecutor worker) {
    this.collector = collector;
    this.liveness = liveness;
    this.worker = worker;
  }

  void start(Vertx vertx) {
    ticks = Alarm.of(vertx, this::tick);
    vertx.setPeriodic(PERIOD_MS, _ -> countIsDue = true);
    tick();
  }

  Future<?> stop() {
    stopping = true;
    return task;
  }

  void changed(FilesChanged event) {
    if (event.refs().isEmpty() || changed.size() + event.refs().size() > MAX_CHANGED) {
      sweepIsDue = true;
    } else {
      changed.addAll(event.refs());
    }
    ticks.within(TICK_MS);
    next();
  }

  private void tick() {
    long version = liveness.undoVersion();
    sweepIsDue |= collector.takePostponed() || version != undoVersion || countIsDue;
    undoVersion = version;
    ticks.within(sweepIsDue ? TICK_MS : IDLE_TICK_MS);
    next();
  }

  private void next() {
    if (stopping || isBusy) {
      return;
    }
    if (nextShard == FileDirectory.SHARDS && sweepIsDue && System.nanoTime() - restedNanos >= 0) {
      nextShard = 0;
      beganNanos = System.nanoTime();
      counts = countIsDue;
      sweepIsDue = false;
      countIsDue = false;
    }
    List<FileRef> refs = List.copyOf(changed);
    changed.clear();
    int from = nextShard;
    int to = Math.min(from + SHARDS_PER_TASK, FileDirectory.SHARDS);
    boolean count = counts;
    if (refs.isEmpty() && from == to) {
      return;
    }
    isBusy = true;
    nextShard = to;
    task = worker.executeBlocking(() -> run(refs, from, to, count), false);
    task.onComplete(_ -> {
      isBusy = false;
      if (from < to && to == FileDirectory.SHARDS) {
        long now = System.nanoTime();
        restedNanos = now + REST * (now - beganNanos);
      }
      next();
    });
  }

  private @Nullable Void run(List<FileRef> refs, int from, int to, boolean count) {
    Exception failure = null;
    for (FileRef ref : refs) {
      try {
        if (!stopping) {
          collector.check(ref);
        }
      } catch (IOException | RuntimeException e) {
        failure = e;
      }
    }
    if (failure != null) {
      LOG.error("cannot check whether a file is live, so it is kept: {}", failure.toString());
    }
    for (int shard = from; shard < to; shard++) {
      collector.sweep(shard, count, () -> stopping);
    }
    return null;
  }
}
