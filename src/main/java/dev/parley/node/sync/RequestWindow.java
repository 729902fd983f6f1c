package dev.parley.node.sync;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.jspecify.annotations.Nullable;

/// Requests items one after the other while earlier ones are still being processed. A limit on the
/// items in flight gives backpressure: slow processing delays the next request. Confined to one
/// event loop.
final class RequestWindow {

  /// The source of the pipelined items.
  interface Source {

    /// Whether there is another item; not called while a request is outstanding.
    boolean hasNext();

    /// Requests an item. The outer future ends when it is received, the inner when processed.
    Future<Future<Void>> next();
  }

  private final int maxInFlight;
  private final Source source;
  private final Promise<Void> done = Promise.promise();
  private int inFlight;
  private boolean requesting;
  private boolean looping;
  private @Nullable Throwable failure;

  private RequestWindow(int maxInFlight, Source source) {
    this.maxInFlight = maxInFlight;
    this.source = source;
  }

  /// Runs the pipeline until all items are processed. After a failure, it waits only for those in
  /// flight.
  static Future<Void> run(int maxInFlight, Source source) {
    RequestWindow pipeline = new RequestWindow(maxInFlight, source);
    pipeline.proceed();
    return pipeline.done.future();
  }

  /// Requests further items in a loop, since recursion could overflow the stack if futures complete
  /// synchronously.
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

  private void received(Future<Void> processing, @Nullable Throwable cause) {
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
