package dev.parley.node.sync;

import io.vertx.core.Future;
import java.util.function.Supplier;

/// Runs tasks in order, at most two at a time: the writer always has work and is never flooded.
/// Confined to one event loop.
final class TwoInFlight {

  private Future<?> last = Future.succeededFuture();
  private Future<?> beforeLast = Future.succeededFuture();

  /// Queues a task. If it fails, later tasks fail too.
  <T> Future<T> run(Supplier<Future<T>> task) {
    Future<T> next = beforeLast.compose(_ -> task.get());
    beforeLast = last;
    last = next;
    return next;
  }
}
