package dev.parley.node.files;

import dev.parley.base.LogThrottle;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.FilesChanged;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.files.FileBytes;
import dev.parley.node.bus.files.FileRequest;
import dev.parley.node.bus.files.FileWanted;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.Durability;
import dev.parley.node.store.db.StoreOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles [FileRequest]s. It runs on an event loop, and leaves hashing and the disk to threads of
/// its own, so that files never take a thread from messages.
public final class FilesVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(FilesVerticle.class);

  /// How long a reader waits for a missing piece: less than a request in a cluster may take.
  public static final Duration READER_WAIT = Duration.ofSeconds(3);

  /// The bounds of the request queue, beyond which requests fail with [Refusal#OVERLOADED].
  static final int MAX_QUEUED = 4_096;

  static final int MAX_QUEUED_BYTES = 32 << 20;

  private static final int THREADS = 4;

  /// The fallback fsync interval. Without fsyncs, all pieces would need verifying after each
  /// restart.
  private static final Duration RARE_SYNC = Duration.ofSeconds(30);

  private final Addresses addresses;
  private final FileStore files;
  private final Liveness liveness;
  private final long syncMs;
  private final long waitMs;
  private final Promise<Void> drained = Promise.promise();
  private WorkerExecutor workers;
  private WorkerExecutor background;
  private GarbageCollectionSchedule collector;
  private Waiters waiters;
  private Future<?> syncing = Future.succeededFuture();
  private boolean syncIsDue;
  private int queued;
  private long queuedBytes;
  private boolean stopping;
  private final LogThrottle failureLog = new LogThrottle(Duration.ofMinutes(10));

  FilesVerticle(
      Addresses addresses, FileStore files, Liveness liveness, Duration sync, Duration wait) {
    this.addresses = addresses;
    this.files = files;
    this.liveness = liveness;
    this.syncMs = Math.max(1, sync.toMillis());
    this.waitMs = wait.toMillis();
  }

  /// Creates the file verticle for a store. Undeploy it before the store is closed.
  public static FilesVerticle of(
      Addresses addresses, FileDirectory directory, Store store, StoreOptions options) {
    Liveness liveness = new StoreLiveness(store);
    FreeSpace space = FreeSpace.of(directory, options.minFreeDiskBytes());
    FileStore files = new FileStore(directory, liveness, options.durability(), space);
    boolean isRare = options.durability() == Durability.NEVER;
    return new FilesVerticle(
        addresses, files, liveness, isRare ? RARE_SYNC : options.flushInterval(), READER_WAIT);
  }

  @Override
  public Future<?> start() {
    workers = vertx.createSharedWorkerExecutor(addresses.files(), THREADS);
    // One thread for fsyncs, and one for garbage collection.
    background =
        vertx.createSharedWorkerExecutor(addresses.files() + ".background", 2, 1, TimeUnit.HOURS);
    waiters = new Waiters(vertx, waitMs);
    collector = new GarbageCollectionSchedule(files.collector(), liveness, background);
    files.onDropped(this::want);
    return Future.all(
            vertx.eventBus().<FileRequest>consumer(addresses.files(), this::answer).completion(),
            vertx
                .eventBus()
                .<FilesChanged>consumer(
                    addresses.filesChanged(), event -> collector.changed(event.body()))
                .completion())
        .onSuccess(_ -> collector.start(vertx));
  }

  @Override
  public Future<?> stop() {
    stopping = true;
    if (queued == 0) {
      drained.tryComplete();
    }
    return Future.join(drained.future(), collector.stop(), syncing).eventually(this::sync);
  }

  private void answer(Message<FileRequest> message) {
    perform(message.body()).onSuccess(message::reply).onFailure(cause -> fail(message, cause));
  }

  private Future<?> perform(FileRequest request) {
    return switch (request) {
      case FileRequest.Write(var file, int index, var bytes, var hash) ->
          run(bytes.length(), () -> files.write(file, index, bytes, hash))
              .onSuccess(_ -> waiters.arrived(file.ref(), index));
      case FileRequest.Read(var file, int index) -> read(file, index);
      case FileRequest.Await(var file, int index) -> await(file, index);
      case FileRequest.State(var file) -> run(0, () -> files.state(file));
      case FileRequest.Stats _ -> run(0, files::stats);
    };
  }

  private Future<FileBytes> read(LiveFile file, int index) {
    return run(0, () -> new FileBytes(files.read(file, index)));
  }

  /// Waits for a piece. The waiter is registered before the read, to avoid a lost wake-up.
  private Future<FileBytes> await(LiveFile file, int index) {
    Promise<Boolean> arrival = waiters.add(file.ref(), index);
    return read(file, index)
        .compose(found -> {
          if (found.bytes() != null) {
            return Future.succeededFuture(found);
          }
          want(new FileWanted(file, index));
          return arrival
              .future()
              .compose(arrived -> arrived ? read(file, index) : Future.succeededFuture(found));
        })
        .onComplete(_ -> arrival.tryComplete(false));
  }

  private void want(FileWanted wanted) {
    vertx.eventBus().publish(addresses.filesWanted(), wanted);
  }

  private <T> Future<T> run(int bytes, Callable<T> work) {
    if (stopping) {
      return Future.failedFuture(Refusal.UNAVAILABLE.toException("the node is stopping"));
    }
    if (queued >= MAX_QUEUED || bytes > 0 && queuedBytes + bytes > MAX_QUEUED_BYTES) {
      return Future.failedFuture(
          Refusal.OVERLOADED.toException("the queue of file pieces is full"));
    }
    queued++;
    queuedBytes += bytes;
    return workers
        .executeBlocking(work, false)
        .andThen(_ -> {
          queuedBytes -= bytes;
          if (--queued == 0 && stopping) {
            drained.tryComplete();
          }
          scheduleSync();
        });
  }

  private void scheduleSync() {
    if (syncIsDue || stopping || !files.syncer().hasWork()) {
      return;
    }
    syncIsDue = true;
    vertx.setTimer(
        syncMs,
        _ -> {
          if (!stopping) {
            syncing = sync().andThen(_ -> syncIsDue = false).andThen(_ -> scheduleSync());
          }
        });
  }

  private Future<Void> sync() {
    if (!files.syncer().hasWork()) {
      return Future.succeededFuture();
    }
    return background.executeBlocking(
        () -> {
          files.sync();
          return null;
        },
        false);
  }

  /// Fails a request. Logging is rate-limited, since disk errors recur.
  private void fail(Message<FileRequest> message, Throwable cause) {
    Refusal refusal = Refusal.of(cause);
    if (refusal != null) {
      message.fail(refusal.ordinal(), cause.getMessage());
      return;
    }
    if (failureLog.tryAcquire()) {
      LOG.error("cannot read or write a file: {}", cause.toString());
    }
    message.fail(
        Refusal.UNAVAILABLE.ordinal(), "the node cannot read or write files; its log says why");
  }
}
