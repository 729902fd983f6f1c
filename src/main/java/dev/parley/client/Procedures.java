package dev.parley.client;

import dev.parley.base.async.EventLoops;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Runs procedures: sequential code that blocks on requests and on disk I/O. They run on the
/// client's own threads, never on an event loop. A blocking client runs them on the caller's
/// thread. Thread-safe.
///
/// ```
/// Future<String> title = client.procedures().call(() -> titleOf(await(client.groups().ops(chat))));
/// ```
public final class Procedures {

  /// The maximum number of concurrent API calls. Further calls are queued.
  private static final int MAX_CALLS = 32;

  private static final long IDLE_SECONDS = 10;

  /// A procedure without a result.
  public interface Task {
    void run() throws Exception;
  }

  private final class Worker extends Thread {
    final AtomicInteger busy = Procedures.this.busy;

    Worker(Runnable work) {
      super(work, "parley-client");
      setDaemon(true);
    }
  }

  /// The Vert.x instance, unless the client is a blocking one.
  private final @Nullable Vertx vertx;

  /// The number of unfinished procedures that are not blocked in [#await].
  private final AtomicInteger busy = new AtomicInteger();

  private final ThreadPoolExecutor calls =
      new ThreadPoolExecutor(
          MAX_CALLS,
          MAX_CALLS,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Worker::new);

  private final ThreadPoolExecutor steps =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Worker::new);

  Procedures(@Nullable Vertx vertx) {
    this.vertx = vertx;
    calls.allowCoreThreadTimeOut(true);
  }

  /// Runs the procedure of a public method on the bounded pool, or inline if the caller is a
  /// procedure.
  public <T> Future<T> call(Callable<T> procedure) {
    return Thread.currentThread() instanceof Worker ? runHere(procedure) : submit(calls, procedure);
  }

  /// Like [#call], for a procedure without a result.
  public Future<Void> run(Task procedure) {
    return call(withoutResult(procedure));
  }

  /// Runs a procedure on the unbounded pool. Use this for background work, and for steps that other
  /// procedures wait for, which could deadlock the bounded pool.
  public <T> Future<T> spawn(Callable<T> procedure) {
    return submit(steps, procedure);
  }

  /// Like [#spawn], for a procedure without a result.
  public Future<Void> start(Task procedure) {
    return spawn(withoutResult(procedure));
  }

  /// Blocks until a future completes, and rethrows its failure unwrapped.
  ///
  /// @throws IllegalStateException on an event loop, even if the future is complete
  public static <T extends @Nullable Object> T await(Future<T> answer) {
    EventLoops.requireOtherThread("awaiting a future");
    if (!answer.isComplete()) {
      sleepUntil(answer);
    }
    if (answer.failed()) {
      Procedures.<RuntimeException>rethrow(answer.cause());
    }
    return answer.result();
  }

  private static void sleepUntil(Future<?> answer) {
    AtomicInteger busy =
        Thread.currentThread() instanceof Worker worker ? worker.busy : new AtomicInteger();
    CountDownLatch done = new CountDownLatch(1);
    answer.onComplete(_ -> {
      busy.incrementAndGet();
      done.countDown();
    });
    busy.decrementAndGet();
    try {
      done.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClosedException(e);
    }
  }

  /// Whether all procedures wait for something, or have ended. Only then may a simulation skip
  /// time.
  boolean isIdle() {
    return busy.get() == 0;
  }

  @SuppressWarnings("unchecked")
  private static <E extends Throwable> void rethrow(Throwable failure) throws E {
    throw (E) failure;
  }

  private static Callable<Void> withoutResult(Task procedure) {
    return () -> {
      procedure.run();
      return null;
    };
  }

  private static <T> Future<T> runHere(Callable<T> procedure) {
    try {
      return Future.succeededFuture(procedure.call());
    } catch (Throwable e) {
      return Future.failedFuture(e);
    }
  }

  private <T> Future<T> submit(Executor threads, Callable<T> procedure) {
    if (vertx == null) {
      return runHere(procedure);
    }
    try {
      Call<T> call = new Call<>(vertx.getOrCreateContext(), procedure, Promise.promise(), busy);
      busy.incrementAndGet();
      threads.execute(call);
      return call.result.future();
    } catch (RejectedExecutionException e) {
      return Future.failedFuture(new ClosedException(e));
    }
  }

  /// A procedure whose result is delivered on the caller's Vert.x context.
  private record Call<T>(
      Context caller, Callable<T> procedure, Promise<T> result, AtomicInteger busy)
      implements Runnable {

    @Override
    public void run() {
      finish(runHere(procedure));
      busy.decrementAndGet();
    }

    void finish(Future<T> outcome) {
      try {
        caller.runOnContext(_ -> result.handle(outcome));
      } catch (RejectedExecutionException vertxIsClosed) {
        result.handle(outcome);
      }
    }
  }

  /// Ends all procedures with a [ClosedException].
  void close() {
    steps.shutdownNow();
    for (Runnable waiting : calls.shutdownNow()) {
      ((Call<?>) waiting).finish(Future.failedFuture(new ClosedException(null)));
    }
  }
}
