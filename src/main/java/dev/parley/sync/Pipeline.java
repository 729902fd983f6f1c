package dev.parley.sync;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Requests items one after the other while earlier ones are still being processed. A limit on the
 * items in flight gives backpressure: slow processing delays the next request. For one loop only.
 */
final class Pipeline {

  /** Where the items come from. */
  interface Source {

    /** Whether there is another item; not called while a request is outstanding. */
    boolean hasNext();

    /** Requests an item. The outer future ends when it is received, the inner when processed. */
    Future<Future<Void>> next();
  }

  private final int maxInFlight;
  private final Source source;
  private final Promise<Void> done = Promise.promise();
  private int inFlight;
  private boolean requesting;
  private boolean looping;
  private Throwable failure;

  private Pipeline(int maxInFlight, Source source) {
    this.maxInFlight = maxInFlight;
    this.source = source;
  }

  /** Ends when all items are processed; after a failure, when those in flight are. */
  static Future<Void> run(int maxInFlight, Source source) {
    Pipeline pipeline = new Pipeline(maxInFlight, source);
    pipeline.proceed();
    return pipeline.done.future();
  }

  /**
   * Runs one step after the other while a condition holds. A chain of composed futures would keep
   * every step in memory, and overflow the stack when it ends.
   */
  static Future<Void> repeat(BooleanSupplier condition, Supplier<Future<Void>> step) {
    return run(
        1,
        new Source() {
          @Override
          public boolean hasNext() {
            return condition.getAsBoolean();
          }

          @Override
          public Future<Future<Void>> next() {
            return Future.succeededFuture(step.get());
          }
        });
  }

  /** A loop instead of a recursion, because futures may be complete at once. */
  private void proceed() {
    if (looping) {
      return;
    }
    looping = true;
    while (failure == null && !requesting && inFlight < maxInFlight && source.hasNext()) {
      requesting = true;
      inFlight++;
      request().onComplete(received -> received(received.result(), received.cause()));
    }
    looping = false;
    if (!requesting && inFlight == 0) {
      finish();
    }
  }

  private Future<Future<Void>> request() {
    try {
      return source.next();
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
  }

  private void received(Future<Void> processing, Throwable cause) {
    requesting = false;
    if (cause != null) {
      processed(cause);
      return;
    }
    processing.onComplete(result -> processed(result.cause()));
    proceed();
  }

  private void processed(Throwable cause) {
    inFlight--;
    if (failure == null) {
      failure = cause;
    }
    proceed();
  }

  private void finish() {
    if (failure == null) {
      done.tryComplete();
    } else {
      done.tryFail(failure);
    }
  }
}
