package dev.parley.base.async;

import io.vertx.core.Future;
import java.util.function.Supplier;

/// Runs asynchronous tasks one at a time, in the order of their submission. Not thread-safe.
public final class SerialQueue {

  private Future<?> last = Future.succeededFuture();

  /// Starts a task when the previous one has succeeded or failed.
  public <T> Future<T> submit(Supplier<Future<T>> task) {
    Future<T> result = last.transform(_ -> task.get());
    last = result;
    return result;
  }
}
