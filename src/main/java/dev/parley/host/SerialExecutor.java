package dev.parley.host;

import dev.parley.base.async.SerialQueue;
import dev.parley.client.Procedures;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;

/// Runs procedures one at a time, in the order of the calls. Waiting ones hold no thread.
/// Thread-safe.
final class SerialExecutor {

  private final Vertx vertx;
  private final Procedures procedures;
  private final SerialQueue queue = new SerialQueue();

  SerialExecutor(Vertx vertx, Procedures procedures) {
    this.vertx = vertx;
    this.procedures = procedures;
  }

  /// Queues a procedure. The future completes on the caller's context.
  synchronized <T> Future<T> call(Callable<T> procedure) {
    Context caller = vertx.getOrCreateContext();
    Future<T> result = queue.submit(() -> procedures.spawn(procedure));
    return Future.fromCompletionStage(result.toCompletionStage(), caller);
  }

  Future<Void> run(Procedures.Task procedure) {
    return call(() -> {
      procedure.run();
      return null;
    });
  }
}
