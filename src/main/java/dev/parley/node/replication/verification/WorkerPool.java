package dev.parley.node.replication.verification;

import io.vertx.core.Future;
import java.util.concurrent.Callable;

/// Threads for CPU-bound work. Futures complete on the loop of the caller.
public interface WorkerPool {

  /// Runs the work on the calling thread, where no event loop can be blocked.
  WorkerPool INLINE = WorkerPool::runInline;

  /// Runs the work, or fails at once if the queue is full.
  <T> Future<T> run(Callable<T> work);

  private static <T> Future<T> runInline(Callable<T> work) {
    try {
      return Future.succeededFuture(work.call());
    } catch (Exception e) {
      return Future.failedFuture(e);
    }
  }
}
