package dev.parley.client.chat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Repeats an asynchronous step. The stack does not grow if steps complete at once. */
final class Loop {

  private Loop() {}

  /** Runs a step as long as a condition holds, or until a step fails. */
  static Future<Void> whileTrue(BooleanSupplier condition, Supplier<Future<?>> step) {
    Promise<Void> end = Promise.promise();
    run(condition, step, end);
    return end.future();
  }

  private static void run(BooleanSupplier condition, Supplier<Future<?>> step, Promise<Void> end) {
    try {
      while (condition.getAsBoolean()) {
        Future<?> running = step.get();
        if (!running.succeeded()) {
          running.onComplete(done -> run(condition, step, end), end::fail);
          return;
        }
      }
    } catch (RuntimeException e) {
      end.fail(e);
      return;
    }
    end.complete();
  }
}
