package dev.parley.node.replication.verification;

import dev.parley.base.netty.NettyContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The thread pool of one node; several nodes in one Vert.x do not share it.
public final class NodeWorkerPool implements WorkerPool, AutoCloseable {

  /// The task queue's capacity. Each task holds one gossip message or a few records.
  private static final int QUEUE = 4_096;

  private static final int IDLE_SECONDS = 30;

  private final Context context;
  private final ThreadPoolExecutor threads;
  private final List<Runnable> completions = new ArrayList<>();

  /// Futures complete on the current context of `vertx`.
  public NodeWorkerPool(Vertx vertx, String name, int threadCount) {
    context = vertx.getOrCreateContext();
    threads =
        new ThreadPoolExecutor(
            threadCount,
            threadCount,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUEUE),
            new DefaultThreadFactory(name, true));
    threads.allowCoreThreadTimeOut(true);
  }

  @Override
  public <T> Future<T> run(Callable<T> work) {
    Promise<T> promise = NettyContext.of(context).promise();
    try {
      threads.execute(() -> run(work, promise));
    } catch (RejectedExecutionException e) {
      return Future.failedFuture(e);
    }
    return promise.future();
  }

  private <T> void run(Callable<T> work, Promise<T> promise) {
    Runnable completion;
    try {
      T result = work.call();
      completion = () -> promise.complete(result);
    } catch (Throwable e) {
      completion = () -> promise.fail(e);
    }
    completeLater(completion);
  }

  /// Wakes the loop once for all tasks that end before its next turn.
  private void completeLater(Runnable completion) {
    boolean first;
    synchronized (completions) {
      first = completions.isEmpty();
      completions.add(completion);
    }
    if (first) {
      context.runOnContext(_ -> completeAll());
    }
  }

  private void completeAll() {
    List<Runnable> taken;
    synchronized (completions) {
      taken = new ArrayList<>(completions);
      completions.clear();
    }
    taken.forEach(Runnable::run);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
